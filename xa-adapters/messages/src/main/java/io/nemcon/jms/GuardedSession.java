package io.nemcon.jms;

import io.nemcon.client.jta.NemconTransaction;
import io.nemcon.client.jta.TransactionControl;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSender;
import jakarta.jms.QueueSession;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TemporaryTopic;
import jakarta.jms.Topic;
import jakarta.jms.TopicPublisher;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import jakarta.jms.XASession;
import jakarta.transaction.Transaction;
import java.time.Duration;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A physical session for transactions, which sends nothing while it is in none. A transaction may be ended by another
 * thread, when its time is over. The broker would take what its own thread goes on sending for messages outside of
 * transactions, and deliver them at once. Thread-safe.
 */
final class GuardedSession {

    /**
     * How long the end of a transaction waits for a message that is being sent. A broker may block senders for long.
     */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final int DESTINATIONS_MAX = 8;

    private static final Class<?>[] SESSION = {XASession.class, QueueSession.class, TopicSession.class};
    private static final Class<?>[] PRODUCER = {QueueSender.class, TopicPublisher.class};
    private static final Class<?>[] CONSUMER = {QueueReceiver.class, TopicSubscriber.class};

    /** Enlists a session in the thread's transaction, unless it is enlisted there. */
    interface Joining {
        void join(boolean sending) throws JMSException;
    }

    private final XASession physical;
    private final XASession guarded;
    private final UnsentRequests requests = new UnsentRequests();

    /** Null unless this is a listener's session. */
    private final @Nullable Joining joining;

    /** Null if this is a listener's session. */
    private final @Nullable SessionChecks checks;

    /**
     * Consumers that the application has closed after they received a message of a group. Closing one gives its groups
     * to other consumers, which would then work on a group beside the unfinished transaction.
     */
    private final Queue<MessageConsumer> held = new ConcurrentLinkedQueue<>();

    /** Held while a message is sent, and while a listener's session receives. */
    private final ReentrantLock working = new ReentrantLock();

    /** The first queues and topics that the transaction has used. */
    private final Set<String> destinations = new CopyOnWriteArraySet<>();

    private volatile boolean open;

    /** Null unless the session works for a transaction of Nemcon's. */
    private volatile @Nullable TransactionControl control;

    /**
     * Guards a session of the pool. Its consumers need no guard, because their handles are closed before the transaction ends.
     *
     * @param closing is told when the pool, or whoever else has it, closes the session
     */
    static GuardedSession pooled(XASession physical, Consumer<Object> closing, SessionChecks checks) {
        return new GuardedSession(physical, closing, null, checks);
    }

    /** Guards a session whose consumers outlive transactions, and so must not receive between two of them either. */
    static GuardedSession ofListener(XASession physical, Joining joining) {
        return new GuardedSession(physical, session -> {}, joining, null);
    }

    private GuardedSession(
            XASession physical, Consumer<Object> closing, @Nullable Joining joining, @Nullable SessionChecks checks) {
        this.checks = checks;
        this.physical = physical;
        this.joining = joining;
        this.guarded = (XASession) Proxies.of(SESSION, (self, method, arguments) -> {
            if (method.getName().equals("close")) {
                closing.accept(self);
            }
            if (MessageConsumer.class.isAssignableFrom(method.getReturnType())
                    || method.getName().equals("unsubscribe")) {
                closeHeldConsumers(); // they may have prefetched the messages that the new one waits for
            }
            if (checks != null && MessageConsumer.class.isAssignableFrom(method.getReturnType())) {
                checks.beforeCreating(method.getName(), Objects.requireNonNull(arguments)[0]);
            }
            Object returned = Proxies.call(physical, method, arguments);
            if (returned instanceof TemporaryQueue || returned instanceof TemporaryTopic) {
                requests.createdTemporary(returned);
            } else if (returned instanceof MessageConsumer consumer) {
                Object destination = Objects.requireNonNull(arguments)[0];
                return guarded(consumer, destination);
            }
            return returned instanceof MessageProducer producer ? guarded(producer) : returned;
        });
    }

    private Object guarded(MessageProducer producer) {
        return Proxies.of(PRODUCER, (self, method, arguments) -> {
            if (!method.getName().equals("send") && !method.getName().equals("publish")) {
                return Proxies.call(producer, method, arguments);
            }
            inTransaction(true, () -> Proxies.call(producer, method, arguments));
            noteMessage("a JMS message that was sent");
            for (Object argument : Objects.requireNonNull(arguments)) {
                if (argument instanceof Message message) {
                    requests.sent(message);
                    noteDestination(message.getJMSDestination());
                }
            }
            return null;
        });
    }

    private Object guarded(MessageConsumer consumer, Object destination) throws JMSException {
        String selector = consumer.getMessageSelector();
        AtomicBoolean hasGroup = new AtomicBoolean();
        return Proxies.of(CONSUMER, (self, method, arguments) -> {
            String name = method.getName();
            if (name.equals("close") && hasGroup.get()) {
                held.add(consumer);
                return null;
            }
            Work call = () -> {
                if (name.equals("receive")) {
                    requests.refuseWait(destination, selector);
                }
                Object returned = Proxies.call(consumer, method, arguments);
                if (returned instanceof Message) {
                    noteMessage("the receipt of a JMS message");
                    noteDestination(destination);
                }
                if (checks != null && returned instanceof Message message) {
                    boolean grouped = message.getStringProperty("JMSXGroupID") != null;
                    hasGroup.compareAndSet(false, grouped);
                    checks.onReceived(destination, message, grouped);
                }
                return returned;
            };
            if (joining != null && name.equals("setMessageListener")) {
                throw new IllegalStateException(
                        "a MessageListener can't be set on this session, because it would be called outside of"
                                + " transactions: call receive in a transaction, as Spring's"
                                + " DefaultMessageListenerContainer does");
            }
            return joining != null && name.startsWith("receive") ? inTransaction(false, call) : call.run();
        });
    }

    private void noteMessage(String work) {
        TransactionControl current = control;
        if (current != null) {
            current.beginWorkBeyondSavepoints(work).run();
        }
    }

    private void noteDestination(@Nullable Object destination) throws JMSException {
        if (destinations.size() < DESTINATIONS_MAX) {
            if (destination instanceof jakarta.jms.Queue queue) {
                destinations.add(queue.getQueueName());
            } else if (destination instanceof Topic topic) {
                destinations.add(topic.getTopicName());
            }
        }
    }

    String destinations() {
        return String.join(", ", destinations);
    }

    private interface Work {
        @Nullable
        Object run() throws Throwable;
    }

    private @Nullable Object inTransaction(boolean sending, Work work) throws Throwable {
        if (joining != null) {
            joining.join(sending);
        }
        working.lock();
        try {
            if (!open) {
                throw new IllegalStateException("the transaction of this session has ended");
            }
            return work.run();
        } finally {
            working.unlock();
        }
    }

    /** Called after the transaction has committed or rolled back, at the latest. */
    void closeHeldConsumers() throws JMSException {
        for (MessageConsumer consumer = held.poll(); consumer != null; consumer = held.poll()) {
            consumer.close();
        }
    }

    /** The session for the pool. */
    XASession session() {
        return guarded;
    }

    /** Called before work in a transaction begins. */
    void open(Transaction transaction) {
        control = transaction instanceof NemconTransaction ? TransactionControl.of(transaction) : null;
        requests.clear();
        destinations.clear();
        open = true;
    }

    /**
     * Called before work in a transaction ends. If a message can't be sent or given up in time, the session is closed,
     * and the branch with it.
     */
    void shut() throws JMSException {
        open = false;
        control = null;
        boolean quiet = false;
        try {
            quiet = working.tryLock(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        }
        if (quiet) {
            working.unlock();
        } else {
            physical.close();
        }
    }
}

package io.nemcon.client.registry;

import io.nemcon.client.session.Sessions;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.retry.Backoff;
import io.nemcon.core.text.Durations;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An instance that this process has registered. It keeps the state that the application wants, and sends it until the
 * group's current session with this process has the newest one. So a new session or a lost answer needs nothing from
 * the application. Thread-safe.
 */
public final class OwnInstance implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OwnInstance.class);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);
    private static final long BACKOFF_FIRST_MS = 50;
    private static final long BACKOFF_LONGEST_MS = 2_000;

    /** Pause after a refusal, for instance because another process uses the same id. */
    private static final long REFUSED_PAUSE_MS = 10_000;

    /** Renewals within one TTL. */
    private static final int RENEWALS = 3;

    private final Host host;
    private final Host.Timer timer;
    private final Sessions sessions;
    private final AtomicLong numbers;
    private final InstanceKey key;
    private final CompletableFuture<Void> registered = new CompletableFuture<>();
    private final CompletableFuture<Void> over = new CompletableFuture<>();
    private final Object lock = new Object();

    private Instance wanted;
    private boolean leaving;
    private boolean underWay;

    /** What the group has acknowledged, to which session and when; null if it is not known to have the instance. */
    private @Nullable Instance told;

    private @Nullable SessionId toldTo;
    private long toldNs;
    private final Backoff backoff;

    /** Why the group refuses the instance at present; null if it does not. */
    private @Nullable String refusal;

    /** @param numbers numbers the words about all instances of this process */
    OwnInstance(RegistryMeans means, Sessions sessions, AtomicLong numbers, Instance instance) {
        this.host = means.host();
        this.timer = means.timer();
        this.sessions = sessions;
        this.numbers = numbers;
        this.key = instance.key();
        this.wanted = instance;
        this.backoff = new Backoff(host::randomLong, BACKOFF_FIRST_MS, BACKOFF_LONGEST_MS);
    }

    /** Returns the name of the service and the id of the instance. */
    public InstanceKey key() {
        return key;
    }

    /** Returns the state that the application wants. The group hears of it soon. */
    public Instance instance() {
        synchronized (lock) {
            return wanted;
        }
    }

    /** Whether the group has this state, under the current session of this process. */
    public boolean isRegistered() {
        synchronized (lock) {
            return !leaving && wanted.equals(told) && sessions.id().equals(toldTo);
        }
    }

    /**
     * Changes the health; the group hears of it soon. Set {@link Health#DRAINING} before a shutdown, so that clients
     * send nothing new.
     */
    public void setHealth(Health health) {
        want(instance().withHealth(health));
    }

    /**
     * Changes everything else, such as weight or metadata; the group hears of it soon.
     *
     * @throws IllegalArgumentException if the registration is for another service or id
     */
    public void update(Registration registration) {
        if (!registration.instance().key().equals(key)) {
            throw new IllegalArgumentException("instance " + key + " can't be updated to "
                    + registration.instance().key()
                    + ", which has another service or id: register that as a separate instance");
        }
        want(registration.instance());
    }

    private void want(Instance now) {
        synchronized (lock) {
            wanted = now;
        }
        go();
    }

    /**
     * Waits until the group has the instance for the first time.
     *
     * @throws GroupException if the group refuses it or does not answer in time
     */
    void awaitRegistered(Duration timeout) {
        go();
        try {
            host.await(registered, timeout.toNanos());
        } catch (ExecutionException refused) {
            throw refused.getCause() instanceof GroupException known
                    ? known
                    : new GroupException(
                            GroupException.Knowledge.UNKNOWN, "instance " + key + ": " + refused.getCause());
        } catch (TimeoutException late) {
            leave();
            throw new GroupException(
                    GroupException.Knowledge.UNKNOWN,
                    "instance " + key + " was not registered within " + Durations.exact(timeout.toMillis())
                            + ", so the registration is cancelled",
                    late);
        } catch (InterruptedException interrupted) {
            leave();
            Thread.currentThread().interrupt();
            throw new GroupException(GroupException.Knowledge.UNKNOWN, "interrupted while registering instance " + key);
        }
    }

    /**
     * Deregisters the instance. Waits up to two seconds for the group's answer; without one it goes on in the
     * background. An instance that lives as long as the session ends with the client in any case. Idempotent.
     */
    @Override
    public void close() {
        leave();
        try {
            host.await(over, CLOSE_TIMEOUT.toNanos());
        } catch (ExecutionException | TimeoutException late) {
            LOG.info("instance {} is not deregistered yet: the group does not answer", key);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The group has the instance under this session. If that is newer than ours, another process has taken its place:
     * it is then registered once more, and the group's refusal says so.
     */
    void belongsTo(SessionId owner) {
        synchronized (lock) {
            if (told == null || toldTo == null || owner.compareTo(toldTo) <= 0) {
                return;
            }
            told = null;
        }
        go();
    }

    /**
     * This process has registered the same instance again, and the new registration counts. Nothing more is sent for
     * this one, not even that it ends.
     */
    void replacedHere() {
        synchronized (lock) {
            leaving = true;
        }
        if (over.complete(null)) {
            LOG.warn("instance {} was registered again by this process; its earlier registration is closed", key);
        }
    }

    /** Whether nothing more is to be sent for it. */
    boolean isOver() {
        return over.isDone();
    }

    private void leave() {
        synchronized (lock) {
            leaving = true;
        }
        go();
    }

    /** Sends the next word to the group, if there is one and none is under way. Does not block. */
    void go() {
        SessionId session = sessions.id();
        RegistryCommand word;
        synchronized (lock) {
            word = underWay || isOver() ? null : nextWord(session);
            underWay |= word != null;
        }
        if (word != null) {
            send(word).whenComplete((result, failure) -> answered(session, word, result, failure));
        }
    }

    private @Nullable RegistryCommand nextWord(SessionId session) {
        if (leaving) {
            return new RegistryCommand.Deregister(key, numbers.incrementAndGet());
        }
        Instance before = told;
        if (before == null || !session.equals(toldTo)) {
            return new RegistryCommand.Register(wanted, numbers.incrementAndGet());
        }
        if (!before.equals(wanted)) {
            return before.withHealth(wanted.health()).equals(wanted)
                    ? new RegistryCommand.SetHealth(key, wanted.health(), numbers.incrementAndGet())
                    : new RegistryCommand.Register(wanted, numbers.incrementAndGet());
        }
        boolean renew = before.life() == Life.TTL
                && host.nanoTime() - toldNs >= TimeUnit.MILLISECONDS.toNanos(before.ttlMs()) / RENEWALS;
        return renew ? new RegistryCommand.Renew(key, numbers.incrementAndGet()) : null;
    }

    private CompletableFuture<Result> send(RegistryCommand word) {
        return sessions.request(word);
    }

    private void answered(
            SessionId session, RegistryCommand word, @Nullable Result result, @Nullable Throwable failure) {
        long againMs = 0;
        synchronized (lock) {
            underWay = false;
            if (result instanceof Result.Done) {
                done(session, word);
            } else if (result instanceof Result.Refused refused) {
                againMs = refused(refused.why());
            } else if (result instanceof Result.NotApplicable && word instanceof RegistryCommand.Deregister) {
                over.complete(null); // it belongs to a newer process
            } else {
                told = null; // its session has ended, it has expired, or a later word overtook this one
                againMs = result instanceof Result.NotApplicable ? 0 : failed(failure);
            }
        }
        if (againMs > 0 || !(result instanceof Result.Done)) {
            timer.schedule(this::go, TimeUnit.MILLISECONDS.toNanos(againMs));
        } else {
            go(); // the application may have changed it meanwhile
        }
    }

    private void done(SessionId session, RegistryCommand word) {
        backoff.reset();
        if (word instanceof RegistryCommand.Deregister) {
            over.complete(null);
            return;
        }
        if (word instanceof RegistryCommand.Register register) {
            told = register.instance();
        } else if (word instanceof RegistryCommand.SetHealth set && told != null) {
            told = told.withHealth(set.health());
        }
        toldTo = session;
        toldNs = host.nanoTime();
        if (refusal != null) {
            LOG.info("instance {} is registered again", key);
            refusal = null;
        }
        registered.complete(null);
    }

    /**
     * Handles a refusal. Before the first registration the caller is told; after that nobody waits, so it is logged and
     * tried again.
     */
    private long refused(String why) {
        told = null;
        if (registered.completeExceptionally(new GroupException(GroupException.Knowledge.REFUSED, why))) {
            over.complete(null);
            return 0;
        }
        if (!why.equals(refusal)) { // logged once, though it is repeated: the other process may end
            LOG.warn("instance {} is no longer registered: {}", key, why);
            refusal = why;
        }
        return REFUSED_PAUSE_MS;
    }

    private long failed(@Nullable Throwable failure) {
        return Sessions.isRefusal(failure)
                ? refused(String.valueOf(Sessions.knowledgeOf(failure).getMessage()))
                : backoff.nextMillis();
    }
}

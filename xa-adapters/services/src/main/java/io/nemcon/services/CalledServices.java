package io.nemcon.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.ServiceCall;
import jakarta.transaction.InvalidTransactionException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The services that take part in this application's transactions when it calls them. Each has to join, or refuse: a
 * service that knows nothing of the header does its work by itself. Once a transaction was carried to one, the group
 * has to decide it, even if only one database was changed. Thread-safe.
 *
 * <pre>{@code
 * CalledServices called = CalledServices.named(nemcon, "stock.internal", "localhost:8081");
 * }</pre>
 */
public final class CalledServices {

    private static final Logger LOG = LoggerFactory.getLogger(CalledServices.class);

    /** Services that are not named, and whose calls are reported. */
    private static final int REPORTED_MAX = 100;

    private static final Pattern NAME = Pattern.compile("(\\[[0-9a-f:.]+]|[\\w.$-]+)(:\\d{1,5})?");
    private static final Pattern PORT = Pattern.compile(":\\d+$");

    private final Propagation propagation;
    private final TransactionManager transactions;

    private final Affinities affinities = new Affinities();
    private final Set<String> reported = ConcurrentHashMap.newKeySet();

    private final Set<String> reportedFromTasks = ConcurrentHashMap.newKeySet();

    /** The transaction that has handed the thread's task over without a {@link ThreadHandOff}; null if none has. */
    @SuppressWarnings("ThreadLocalUsage") // Each instance has its own services.
    private final ThreadLocal<@Nullable Transaction> originOfTask = new ThreadLocal<>();

    /** Null for all services. */
    private final @Nullable Set<String> names;

    CalledServices(Propagation propagation, TransactionManager transactions, @Nullable Set<String> names) {
        this.propagation = propagation;
        this.transactions = transactions;
        this.names = names;
    }

    /** Every service that is called takes part. */
    public static CalledServices all(Nemcon nemcon) {
        return new CalledServices(nemcon.propagation(), nemcon.transactionManager(), null);
    }

    /** Like {@link #named(Nemcon, Collection)}. */
    public static CalledServices named(Nemcon nemcon, String... names) {
        return named(nemcon, List.of(names));
    }

    /**
     * Only these services take part.
     *
     * @param names {@code host} or {@code host:port}, as the application calls them. For gRPC also the name of a
     *     service, such as {@code shop.Stock}; for Dubbo the name of its interface, such as {@code shop.StockService}
     * @throws IllegalArgumentException if one of them is no such name
     */
    public static CalledServices named(Nemcon nemcon, Collection<String> names) {
        return new CalledServices(nemcon.propagation(), nemcon.transactionManager(), checked(names));
    }

    static Set<String> checked(Collection<String> names) {
        Set<String> all = new TreeSet<>();
        for (String name : names) {
            String one = name.strip().toLowerCase(Locale.ROOT);
            if (!NAME.matcher(one).matches()) {
                throw new IllegalArgumentException(
                        "'" + name + "' is not a valid name for a service that takes part in transactions: write host"
                                + " or host:port, without http:// and without wildcards");
            }
            all.add(one);
        }
        return all;
    }

    /**
     * Returns the calling thread's transaction, to be sent to this address. Null if the thread has none, or the service
     * takes no part.
     *
     * @throws IllegalStateException if the transaction's end has begun, or it is marked for rollback
     */
    public @Nullable CarriedTransaction carriedTo(URI address) {
        return ofThisThread().carriedTo(address);
    }

    /**
     * Returns the calling thread's transaction, to be sent to a service that has one of these names. Null if the thread
     * has none, or the service takes no part.
     *
     * @throws IllegalStateException if the transaction's end has begun, or it is marked for rollback
     */
    public @Nullable CarriedTransaction carriedTo(String... names) {
        Source source = source();
        if (source != null) {
            for (String name : names) {
                if (isNamed(name)) {
                    return carried(source, name);
                }
            }
            reportUnnamed(String.join(" ", names), Level.WARN);
        } else {
            reportCallOfTask(originOfTask.get(), names);
        }
        return null;
    }

    /**
     * Returns the way to carry the calling thread's transaction from whichever thread sends the call. Nobody is told of
     * the transaction before that.
     */
    public Sender ofThisThread() {
        Source source = source();
        Level level = propagation.isJoined() ? Level.WARN : Level.INFO; // Callers often use APIs of other parties.
        Transaction origin = originOfTask.get();
        return address -> {
            if (source == null) {
                if (origin != null) {
                    reportCallOfTask(origin, authority(address));
                }
                return null;
            } else if (isNamed(authority(address))) {
                return carried(source, String.valueOf(address));
            }
            reportUnnamed(authority(address), level);
            return null;
        };
    }

    /**
     * Returns a task for an executor that reports its calls of these services, if the calling thread has a transaction.
     * Such calls are not part of that transaction, unless the task comes from a {@link #handOff}.
     */
    public <T> Callable<T> reportingCalls(Callable<T> task) {
        Transaction origin = activeOrigin();
        if (origin == null) {
            return task;
        }
        return () -> {
            Runnable restore = beginTask(origin);
            try {
                return task.call();
            } finally {
                restore.run();
            }
        };
    }

    /** Like {@link #reportingCalls(Callable)}. */
    public Runnable reportingCalls(Runnable task) {
        Transaction origin = activeOrigin();
        if (origin == null) {
            return task;
        }
        return () -> {
            Runnable restore = beginTask(origin);
            try {
                task.run();
            } finally {
                restore.run();
            }
        };
    }

    /** Leaves out a transaction that is over, because its callbacks mean their tasks to be independent. */
    private @Nullable Transaction activeOrigin() {
        Source source = source();
        try {
            return source != null && source.transaction().getStatus() == Status.STATUS_ACTIVE
                    ? source.transaction()
                    : null;
        } catch (SystemException broken) {
            throw new IllegalStateException("the status of the thread's transaction could not be determined", broken);
        }
    }

    private Runnable beginTask(Transaction origin) {
        Transaction before = originOfTask.get();
        originOfTask.set(origin);
        return () -> originOfTask.set(before);
    }

    private void reportCallOfTask(@Nullable Transaction origin, String... names) {
        for (String service : names) {
            if (origin != null
                    && isNamed(service)
                    && reportedFromTasks.size() < REPORTED_MAX
                    && reportedFromTasks.add(service)) {
                LOG.warn(
                        "{} is called by a task that {} has handed to an executor. The transaction does not follow the task"
                                + " to its thread, so that call commits independently, and survives a rollback. To include"
                                + " it, wrap the task with CalledServices.handOff(). If it is meant to be independent,"
                                + " submit it after the commit. This is logged once for each service",
                        service,
                        origin);
            }
        }
    }

    private void reportUnnamed(String service, Level level) {
        if (reported.size() < REPORTED_MAX && reported.add(service)) {
            LOG.atLevel(level)
                    .log(
                            "{} is called in a transaction, but is not among the services that take part, so its work"
                                    + " commits independently. If it should not, add it to nemcon.services.called or"
                                    + " CalledServices. This is logged once for each service",
                            service);
        }
    }

    /**
     * Lets other threads call services in the calling thread's transaction, until the result is closed. Has no effect
     * if the thread has no transaction.
     */
    public ThreadHandOff handOff() {
        Source source = source();
        return source == null
                ? new ThreadHandOff(transactions, null, null)
                : new ThreadHandOff(transactions, source.transaction(), source.handOff());
    }

    /**
     * Returns the affinity of a call that is being sent, for a load balancer that sees only its headers. Null if there
     * is no such call.
     *
     * @param numberHeader the value of the header {@value NumberedCall#HEADER}, or null
     */
    public @Nullable InstanceAffinity affinityOf(@Nullable String numberHeader) {
        return numberHeader == null ? null : affinities.of(numberHeader);
    }

    /** Carries one thread's transaction from other threads. Thread-safe. */
    @FunctionalInterface
    public interface Sender {

        /**
         * Returns the transaction, to be sent to this address. Null if there is none, or the service takes no part.
         *
         * @throws IllegalStateException if the transaction is over, its end has begun, or it is marked for rollback
         */
        @Nullable
        CarriedTransaction carriedTo(URI address);
    }

    /**
     * The transaction that a thread's calls belong to.
     *
     * @param handOff by which the thread has it; null if it is the thread's own
     */
    private record Source(Transaction transaction, @Nullable ThreadHandOff handOff) {}

    private @Nullable Source source() {
        Transaction own = onThread();
        if (own != null) {
            return new Source(own, null);
        }
        ThreadHandOff handOff = ThreadHandOff.ofThread(transactions);
        Transaction handed = handOff == null ? null : handOff.transaction();
        return handed == null ? null : new Source(handed, handOff);
    }

    private @Nullable Transaction onThread() {
        try {
            return transactions.getTransaction();
        } catch (SystemException broken) {
            throw new IllegalStateException("the thread's transaction could not be determined", broken);
        }
    }

    private CarriedTransaction carried(Source source, String service) {
        Transaction own = source.transaction();
        ThreadHandOff handOff = source.handOff();
        if (handOff != null) {
            handOff.calls(service);
        }
        try {
            if (own.getStatus() == Status.STATUS_MARKED_ROLLBACK) {
                throw new IllegalStateException(own + " can only roll back, so " + service
                        + " is not called in it. If a call has failed, repeat the whole transaction");
            }
            ServiceCall call = callIn(own);
            return new CarriedTransaction(own, call, affinities.begin(own, call), () -> affinities.end(own, call));
        } catch (InvalidTransactionException over) {
            throw new IllegalStateException(
                    "the call of " + service + " was made in a transaction that has already ended: wait for the answer"
                            + " before the commit",
                    over);
        } catch (SystemException | RollbackException broken) {
            throw new IllegalStateException("the transaction can't be sent to " + service, broken);
        }
    }

    private ServiceCall callIn(Transaction own) throws SystemException, InvalidTransactionException {
        Transaction there = transactions.getTransaction();
        if (own.equals(there)) {
            return beginCall();
        }
        transactions.suspend();
        try {
            transactions.resume(own);
            try {
                return beginCall();
            } finally {
                transactions.suspend();
            }
        } finally {
            if (there != null) {
                transactions.resume(there);
            }
        }
    }

    private ServiceCall beginCall() {
        ServiceCall call = propagation.beginCall();
        if (call == null) {
            throw new IllegalStateException("the thread has no transaction that could be propagated to a service");
        }
        return call;
    }

    private boolean isNamed(String authority) {
        if (names == null) {
            return true;
        }
        String one = authority.toLowerCase(Locale.ROOT);
        return names.contains(one) || names.contains(PORT.matcher(one).replaceFirst(""));
    }

    static String authority(URI address) {
        String host = address.getHost();
        if (host == null) { // a name with an underscore, which URI takes for no host
            return String.valueOf(address.getRawAuthority());
        }
        int port = address.getPort();
        return host + ":" + (port >= 0 ? port : "https".equalsIgnoreCase(address.getScheme()) ? 443 : 80);
    }

    /** Names them, for messages. */
    @Override
    public String toString() {
        return names == null ? "all services" : "the services " + String.join(", ", names);
    }
}

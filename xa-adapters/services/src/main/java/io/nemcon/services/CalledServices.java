package io.nemcon.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.risk.RiskRefusedException;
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
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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

    private static final String UNNAMED = "but is not among the services that take part";

    private static final Pattern NAME = Pattern.compile("(\\[[0-9a-f:.]+]|[\\w.$-]+)(:\\d{1,5})?");
    private static final Pattern PORT = Pattern.compile(":\\d+$");

    private final Propagation propagation;
    private final TransactionManager transactions;

    private final Affinities affinities = new Affinities();
    private final IndependentWork independent;

    /** Null for all services. */
    private final @Nullable Set<String> names;

    private CalledServices(Nemcon nemcon, @Nullable Set<String> names) {
        this.propagation = nemcon.propagation();
        this.transactions = nemcon.transactionManager();
        this.independent = IndependentWork.of(nemcon);
        this.names = names;
    }

    /** Every service that is called takes part. */
    public static CalledServices all(Nemcon nemcon) {
        return new CalledServices(nemcon, null);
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
        return new CalledServices(nemcon, checked(names));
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

    /** Like {@link #carriedTo(String, URI)}, for a request that may modify data. */
    public @Nullable CarriedTransaction carriedTo(URI address) {
        return ofThisThread().carriedTo(address);
    }

    /**
     * Returns the calling thread's transaction, to be sent to this address. Null if the thread has none, or the service
     * takes no part.
     *
     * @param method the HTTP method of the request
     * @throws IllegalStateException if the transaction's end has begun, or it is marked for rollback
     * @throws RiskRefusedException if the request must not be sent, because its work would commit independently
     */
    public @Nullable CarriedTransaction carriedTo(String method, URI address) {
        return ofThisThread().carriedTo(method, address);
    }

    /**
     * Returns the calling thread's transaction, to be sent to a service that has one of these names. Null if the thread
     * has none, or the service takes no part. A risk has the last name as its subject.
     *
     * @throws IllegalStateException if the transaction's end has begun, or it is marked for rollback
     * @throws RiskRefusedException if the call must not be sent, because its work would commit independently
     */
    public @Nullable CarriedTransaction carriedTo(String... names) {
        ThreadSender sender = new ThreadSender();
        for (String name : names) {
            if (isNamed(name)) {
                return sender.toNamed(name, name, true);
            }
        }
        if (names.length > 0) {
            sender.origin.beforeUndeclaredCall(names[names.length - 1], UNNAMED);
        }
        return null;
    }

    /**
     * Returns the way to carry the calling thread's transaction from whichever thread sends the call. Nobody is told of
     * the transaction before that.
     */
    public Sender ofThisThread() {
        return new ThreadSender();
    }

    /** Keeps what the thread that has created it works for. */
    private final class ThreadSender implements Sender {
        private final @Nullable Source source = source();
        private final IndependentWork.Origin origin = independent.ofThisThread();

        @Override
        public @Nullable CarriedTransaction carriedTo(URI address) {
            return carriedTo("POST", address);
        }

        @Override
        public @Nullable CarriedTransaction carriedTo(String method, URI address) {
            String service = IndependentWork.serviceAt(address);
            boolean modifies = IndependentWork.modifies(method);
            if (isNamed(service)) {
                return toNamed(service, String.valueOf(address), modifies);
            }
            if (modifies) {
                origin.beforeUndeclaredCall(service, UNNAMED);
            }
            return null;
        }

        private @Nullable CarriedTransaction toNamed(String service, String call, boolean modifies) {
            if (modifies && (source == null || source.handOff() == null)) {
                origin.beforeDeclaredCall(service);
            }
            return source == null ? null : carried(source, call);
        }
    }

    /** Like {@link IndependentWork#watching(String, Callable)}, for the subject {@code executor}. */
    public <T> Callable<T> reportingCalls(Callable<T> task) {
        return independent.watching("executor", task);
    }

    /** Like {@link #reportingCalls(Callable)}. */
    public Runnable reportingCalls(Runnable task) {
        return independent.watching("executor", task);
    }

    /**
     * Lets other threads call services in the calling thread's transaction, until the result is closed. Has no effect
     * if the thread has no transaction.
     */
    public ThreadHandOff handOff() {
        Source source = source();
        IndependentWork.Origin origin = independent.ofThisThread();
        return source == null
                ? new ThreadHandOff(transactions, null, null, origin)
                : new ThreadHandOff(transactions, source.transaction(), source.handOff(), origin);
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

        /** Like {@link #carriedTo(URI)}, but a request with the HTTP method GET, HEAD or OPTIONS is no risk. */
        default @Nullable CarriedTransaction carriedTo(String method, URI address) {
            return carriedTo(address);
        }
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

    /** Names them, for messages. */
    @Override
    public String toString() {
        return names == null ? "all services" : "the services " + String.join(", ", names);
    }
}

package io.nemcon.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.risk.RiskKind;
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

    private static final Set<String> READING_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private static final Pattern NAME = Pattern.compile("(\\[[0-9a-f:.]+]|[\\w.$-]+)(:\\d{1,5})?");
    private static final Pattern PORT = Pattern.compile(":\\d+$");

    private final Propagation propagation;
    private final TransactionManager transactions;
    private final RiskRegistry risks;

    private final Affinities affinities = new Affinities();

    /** Null for all services. */
    private final @Nullable Set<String> names;

    private CalledServices(Nemcon nemcon, @Nullable Set<String> names) {
        this.propagation = nemcon.propagation();
        this.transactions = nemcon.transactionManager();
        this.risks = RiskRegistry.of(nemcon.risks());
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

    /** Whether the service at this address takes part, so that it may get a transaction's headers. */
    public boolean takesPart(URI address) {
        return isNamed(serviceAt(address));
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
        for (String name : names) {
            if (source != null && isNamed(name)) {
                return carried(source, name);
            }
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

        @Override
        public @Nullable CarriedTransaction carriedTo(URI address) {
            return source != null && takesPart(address) ? carried(source, String.valueOf(address)) : null;
        }

        @Override
        public void checkUnpropagated(String method, URI address) {
            if (source != null && !READING_METHODS.contains(method) && takesPart(address)) {
                refuseUnpropagated(source.transaction(), serviceAt(address));
            }
        }
    }

    private void refuseUnpropagated(Transaction caller, String service) {
        if (!mayRollBackWork(caller)) {
            return;
        }
        try {
            risks.check(
                    RiskKind.UNDECLARED_SERVICE,
                    service,
                    service + " is named in nemcon.services.called, but gets a modifying request through a client that"
                            + " does not propagate the transaction, so its work would survive a rollback");
        } catch (RiskRefusedException refused) {
            TransactionControl.of(caller).setRollbackOnlyAfterRefusal(refused);
            throw refused;
        }
    }

    /** Whether the transaction's work can still be rolled back. The callbacks after its end mean to be independent. */
    private static boolean mayRollBackWork(Transaction transaction) {
        try {
            int status = transaction.getStatus();
            return (status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK)
                    && !TransactionControl.of(transaction).settings().readOnly();
        } catch (SystemException broken) {
            throw new IllegalStateException("the status of the thread's transaction could not be determined", broken);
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

        /**
         * Checks an HTTP request that a client is about to send without the transaction.
         *
         * @throws RiskRefusedException if it modifies a service that takes part. The transaction can then only roll back
         */
        default void checkUnpropagated(String method, URI address) {}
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

    /** Returns {@code host:port}. */
    static String serviceAt(URI address) {
        String host = address.getHost();
        if (host == null) { // a name with an underscore, which URI takes for no host
            String authority = String.valueOf(address.getRawAuthority());
            return authority.substring(authority.lastIndexOf('@') + 1);
        }
        int port = address.getPort();
        return host + ":" + (port >= 0 ? port : "https".equalsIgnoreCase(address.getScheme()) ? 443 : 80);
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

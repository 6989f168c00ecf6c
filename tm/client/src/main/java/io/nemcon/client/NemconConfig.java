package io.nemcon.client;

import io.nemcon.client.metrics.MetricSink;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.text.Durations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Configuration of a client. Begin with {@link #group}, {@link #embedded} or {@link #inMemory}. Immutable: each setter
 * returns a changed copy, and throws an {@link IllegalArgumentException} if the value is out of range.
 *
 * <pre>{@code
 * NemconConfig.group("tm1:7650,tm2:7650,tm3:7650").name("orders-app").transactionTimeout(Duration.ofSeconds(20))
 * }</pre>
 *
 * @param kind an application, or a standalone agent. Agents inside applications leave their resources to a standing one
 * @param name name of this process in listings and incidents, 1 to 128 characters; default {@code app}
 * @param endpoints {@code host:port} of coordinator nodes; empty for an embedded ledger
 * @param readFrom {@code host:port} of nodes that are preferred for reads that need not be linearizable, in this order,
 *     such as an observer nearby. Others answer while these can't
 * @param folder folder of the embedded ledger's log; null with a group, and for a ledger in memory
 * @param secret secret of this client's credential, at least 8 characters; null for none (loopback only)
 * @param trust PEM file of the certificates that nodes' certificates are checked against; null for plain text
 * @param certificate PEM file of this client's certificate chain, for groups that require one; null for none
 * @param privateKey PEM file of the certificate's private key
 * @param transactionTimeout time after which a transaction is rolled back, unless it has a timeout of its own; default
 *     60 s
 * @param requestTimeout how long one request to the group is tried before it fails; default 10 s
 * @param sessionTtl how long the group keeps the session of a silent client, 100 ms to 1 h; default 10 s
 * @param closeTimeout how long {@link Nemcon#close} waits for joined transactions, and then for its own; default 10 s
 * @param transactionsMax limit of open transactions; default 100,000
 * @param branchesMax limit of branches of one transaction, up to 256; default 64
 * @param threadsMax limit of threads that prepare and commit branches in parallel; default 64. With none free the
 *     calling thread does it itself
 * @param metrics receives measurements of transactions and locks; default {@link MetricSink#NONE}
 * @param decidedBy what decides transactions that span several databases; default {@link DecidedBy#AUTO}
 * @param secretFile file with the secret, which is read for each new connection; null for none
 * @param risks what to do about a risk that has not been accepted; default {@link RiskPolicy#REFUSE}
 * @param acceptedRisks the accepted risks, each an id or {@code id:subject}; default none
 */
public record NemconConfig(
        SessionKind kind,
        String name,
        List<String> endpoints,
        List<String> readFrom,
        @Nullable Path folder,
        @Nullable String secret,
        @Nullable Path trust,
        @Nullable Path certificate,
        @Nullable Path privateKey,
        Duration transactionTimeout,
        Duration requestTimeout,
        Duration sessionTtl,
        Duration closeTimeout,
        int transactionsMax,
        int branchesMax,
        int threadsMax,
        MetricSink metrics,
        DecidedBy decidedBy,
        @Nullable Path secretFile,
        RiskPolicy risks,
        List<String> acceptedRisks) {

    /** Default of {@link #transactionTimeout}. */
    public static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(60);

    /** Default of {@link #requestTimeout}. */
    public static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    /** Default of {@link #sessionTtl}. */
    public static final Duration SESSION_TTL = Duration.ofSeconds(10);

    /** Default of {@link #closeTimeout}. */
    public static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(10);

    /** Default of {@link #transactionsMax}. */
    public static final int TRANSACTIONS_MAX = 100_000;

    /** Default of {@link #branchesMax}. */
    public static final int BRANCHES_MAX = 64;

    /** Default of {@link #threadsMax}. */
    public static final int THREADS_MAX = 64;

    private static final NemconConfig DEFAULTS = new NemconConfig(
            SessionKind.CLIENT,
            "app",
            List.of("127.0.0.1:7650"),
            List.of(),
            null,
            null,
            null,
            null,
            null,
            TRANSACTION_TIMEOUT,
            REQUEST_TIMEOUT,
            SESSION_TTL,
            CLOSE_TIMEOUT,
            TRANSACTIONS_MAX,
            BRANCHES_MAX,
            THREADS_MAX,
            MetricSink.NONE,
            DecidedBy.AUTO,
            null,
            RiskPolicy.REFUSE,
            List.of());

    private static final int NAME_LENGTH_MAX = 128;

    /** Most branches that one decision in the group's log can name. */
    private static final int BRANCHES_LIMIT = 256;

    /**
     * Checks the settings. Later releases may have more of them: use the factory methods.
     *
     * @throws IllegalArgumentException if a setting is out of range, or if two of them contradict each other
     */
    public NemconConfig {
        endpoints = List.copyOf(endpoints);
        readFrom = List.copyOf(readFrom);
        acceptedRisks = List.copyOf(acceptedRisks);
        if (!endpoints.isEmpty() && folder != null) {
            throw new IllegalArgumentException(
                    "set either the endpoints of a group or the folder of an embedded ledger, but not both");
        }
        if (name.isBlank() || name.length() > NAME_LENGTH_MAX) {
            throw new IllegalArgumentException("a client's name must have 1 to " + NAME_LENGTH_MAX + " characters");
        }
        if (secret != null && secretFile != null) {
            throw new IllegalArgumentException("set either the secret or the file of the secret, but not both");
        }
        if ((certificate == null) != (privateKey == null)) {
            throw new IllegalArgumentException("a client certificate and its private key must both be set");
        }
        aboveZero("transactionTimeout", transactionTimeout);
        aboveZero("requestTimeout", requestTimeout);
        aboveZero("sessionTtl", sessionTtl);
        if (closeTimeout.isNegative()) {
            throw new IllegalArgumentException("closeTimeout must not be negative, but is " + text(closeTimeout));
        }
        within("transactionsMax", transactionsMax, Integer.MAX_VALUE);
        within("branchesMax", branchesMax, BRANCHES_LIMIT);
        within("threadsMax", threadsMax, Integer.MAX_VALUE);
    }

    /**
     * Uses an embedded ledger: it runs inside this process and needs no coordinator nodes. Its log is in this folder,
     * which is created if missing and belongs to one process at a time.
     */
    public static NemconConfig embedded(Path folder) {
        return DEFAULTS.with(draft -> {
            draft.endpoints = List.of();
            draft.folder = folder;
        });
    }

    /**
     * Uses a new ledger in this process's memory, for tests: nothing is written to disk, and any number of them run
     * side by side. The ledger ends with the process, so what a killed process had prepared has to be ended by hand.
     */
    public static NemconConfig inMemory() {
        return DEFAULTS.with(draft -> draft.endpoints = List.of());
    }

    /** Whether the ledger is in memory, and ends with this process. */
    public boolean isInMemory() {
        return endpoints.isEmpty() && folder == null;
    }

    /**
     * Uses the group with these coordinator nodes, comma-separated {@code host:port}. Some of the nodes are enough; the
     * client learns of the others.
     */
    public static NemconConfig group(String endpoints) {
        return DEFAULTS.with(draft -> draft.endpoints = List.of(endpoints.trim().split("\\s*,\\s*")));
    }

    /**
     * Sets the nodes that are preferred for reads that need not be linearizable, comma-separated {@code host:port},
     * such as an observer nearby. They need not be among the group's endpoints. Default: none.
     */
    public NemconConfig readFrom(String nodes) {
        return with(draft -> draft.readFrom = List.of(nodes.trim().split("\\s*,\\s*")));
    }

    /** Makes this process a standalone agent: it recovers resources and begins no transactions. */
    public NemconConfig standingAgent() {
        return with(draft -> draft.kind = SessionKind.AGENT);
    }

    /** Sets the name of this process in listings and incidents, 1 to 128 characters. Default: {@code app}. */
    public NemconConfig name(String value) {
        return with(draft -> draft.name = value);
    }

    /**
     * Sets the file that has the secret, in place of {@link #secret(String)}. The file is read for each new connection,
     * so the secret can be rotated without a restart. Default: none.
     */
    public NemconConfig secretFile(Path file) {
        return with(draft -> draft.secretFile = file);
    }

    /** Sets the secret of this client's credential, at least 8 characters. Default: none, for groups on loopback only. */
    public NemconConfig secret(String value) {
        return with(draft -> draft.secret = value);
    }

    /** Turns TLS on: nodes' certificates are checked against those in this PEM file. Default: plain text. */
    public NemconConfig trust(Path pemFile) {
        return with(draft -> draft.trust = pemFile);
    }

    /**
     * Sets this client's certificate chain and private key, PEM files, for groups that require a client certificate.
     * Default: none.
     */
    public NemconConfig clientCertificate(Path certificateChain, Path key) {
        return with(draft -> {
            draft.certificate = certificateChain;
            draft.privateKey = key;
        });
    }

    /** Sets the time after which a transaction is rolled back, unless it has a timeout of its own. Default: 60 s. */
    public NemconConfig transactionTimeout(Duration value) {
        return with(draft -> draft.transactionTimeout = value);
    }

    /** Sets how long one request to the group is tried before it fails. Default: 10 s. */
    public NemconConfig requestTimeout(Duration value) {
        return with(draft -> draft.requestTimeout = value);
    }

    /**
     * Sets how long the group keeps the session of a silent client, 100 ms to 1 h. Default: 10 s. When it ends, the
     * client's locks are lost, and what it had not decided is rolled back.
     */
    public NemconConfig sessionTtl(Duration value) {
        return with(draft -> draft.sessionTtl = value);
    }

    /**
     * Sets how long {@link Nemcon#close} waits for joined transactions, and then for its own, before it rolls them
     * back; zero for not at all. Default: 10 s.
     */
    public NemconConfig closeTimeout(Duration value) {
        return with(draft -> draft.closeTimeout = value);
    }

    /** Sets the limit of open transactions. At the limit {@code begin()} throws. Default: 100,000. */
    public NemconConfig transactionsMax(int value) {
        return with(draft -> draft.transactionsMax = value);
    }

    /** Sets the limit of branches of one transaction, up to 256. Default: 64. */
    public NemconConfig branchesMax(int value) {
        return with(draft -> draft.branchesMax = value);
    }

    /**
     * Sets the limit of threads that prepare and commit branches in parallel. If none is free, the application's thread
     * does the work. Default: 64.
     */
    public NemconConfig threadsMax(int value) {
        return with(draft -> draft.threadsMax = value);
    }

    /** Sets what decides transactions that span several databases. Default: {@link DecidedBy#AUTO}. */
    public NemconConfig decidedBy(DecidedBy who) {
        return with(draft -> draft.decidedBy = who);
    }

    /** Sets what to do about a set-up or a statement with which data can go wrong. Default: {@link RiskPolicy#REFUSE}. */
    public NemconConfig risks(RiskPolicy policy) {
        return with(draft -> draft.risks = policy);
    }

    /**
     * Sets the risks that are neither refused nor logged as warnings. Each is an id such as {@code unforced-commits},
     * or an id with a subject such as {@code unforced-commits:orders}. Default: none.
     */
    public NemconConfig acceptedRisks(String first, String... others) {
        return with(draft -> draft.acceptedRisks =
                Stream.concat(Stream.of(first), Stream.of(others)).toList());
    }

    /** Like {@link #acceptedRisks(String, String...)}, for a list that may be empty. */
    public NemconConfig acceptedRisks(List<String> entries) {
        return with(draft -> draft.acceptedRisks = entries);
    }

    /** Sets the receiver of measurements of transactions and locks, for metrics, spans and log lines. Default: none. */
    public NemconConfig metrics(MetricSink sink) {
        return with(draft -> draft.metrics = sink);
    }

    /** Returns the settings, for messages. The secret is masked. */
    @Override
    public String toString() {
        return "NemconConfig[kind=" + kind + ", name=" + name
                + (isInMemory()
                        ? ", in memory"
                        : folder == null ? ", endpoints=" + endpoints + ", readFrom=" + readFrom : ", folder=" + folder)
                + ", secret=" + (secret == null ? "none" : "***")
                + (secretFile == null ? "" : ", secretFile=" + secretFile) + ", trust=" + trust + ", certificate="
                + certificate
                + ", transactionTimeout=" + text(transactionTimeout) + ", requestTimeout=" + text(requestTimeout)
                + ", sessionTtl=" + text(sessionTtl) + ", closeTimeout=" + text(closeTimeout)
                + ", transactionsMax=" + transactionsMax
                + ", branchesMax=" + branchesMax + ", threadsMax=" + threadsMax + ", decidedBy=" + decidedBy
                + ", risks=" + risks + ", acceptedRisks=" + acceptedRisks + "]";
    }

    private NemconConfig with(Consumer<Draft> change) {
        Draft draft = new Draft(this);
        change.accept(draft);
        return draft.finish();
    }

    /** The components as mutable fields, so that a setter names only what it changes. */
    private static final class Draft {
        private SessionKind kind;
        private String name;
        private List<String> endpoints;
        private List<String> readFrom;
        private @Nullable Path folder;
        private @Nullable String secret;
        private @Nullable Path trust;
        private @Nullable Path certificate;
        private @Nullable Path privateKey;
        private Duration transactionTimeout;
        private Duration requestTimeout;
        private Duration sessionTtl;
        private Duration closeTimeout;
        private int transactionsMax;
        private int branchesMax;
        private int threadsMax;
        private MetricSink metrics;
        private DecidedBy decidedBy;
        private @Nullable Path secretFile;
        private RiskPolicy risks;
        private List<String> acceptedRisks;

        Draft(NemconConfig from) {
            kind = from.kind;
            name = from.name;
            endpoints = from.endpoints;
            readFrom = from.readFrom;
            folder = from.folder;
            secret = from.secret;
            trust = from.trust;
            certificate = from.certificate;
            privateKey = from.privateKey;
            transactionTimeout = from.transactionTimeout;
            requestTimeout = from.requestTimeout;
            sessionTtl = from.sessionTtl;
            closeTimeout = from.closeTimeout;
            transactionsMax = from.transactionsMax;
            branchesMax = from.branchesMax;
            threadsMax = from.threadsMax;
            metrics = from.metrics;
            decidedBy = from.decidedBy;
            secretFile = from.secretFile;
            risks = from.risks;
            acceptedRisks = from.acceptedRisks;
        }

        NemconConfig finish() {
            return new NemconConfig(
                    kind,
                    name,
                    endpoints,
                    readFrom,
                    folder,
                    secret,
                    trust,
                    certificate,
                    privateKey,
                    transactionTimeout,
                    requestTimeout,
                    sessionTtl,
                    closeTimeout,
                    transactionsMax,
                    branchesMax,
                    threadsMax,
                    metrics,
                    decidedBy,
                    secretFile,
                    risks,
                    acceptedRisks);
        }
    }

    private static String text(Duration duration) {
        return Durations.exact(TimeUnit.MILLISECONDS.convert(duration)); // saturates, where toMillis() would throw
    }

    private static void aboveZero(String setting, Duration value) {
        if (value.isNegative() || value.isZero()) {
            throw new IllegalArgumentException(setting + " must be above zero, but is " + text(value));
        }
    }

    private static void within(String setting, int value, int max) {
        if (value < 1 || value > max) {
            throw new IllegalArgumentException(setting + " must be 1 to " + max + ", but is " + value);
        }
    }
}

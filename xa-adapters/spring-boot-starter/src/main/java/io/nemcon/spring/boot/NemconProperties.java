package io.nemcon.spring.boot;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.spring.boot.datasource.DatabaseProperties;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Properties of an application's transactions: {@code nemcon.*}. */
@ConfigurationProperties("nemcon")
public class NemconProperties {

    static final String FOLDER = "nemcon-data";

    /** How the application's own transaction managers work. */
    public enum OwnManagers {
        SEPARATE,
        JOIN;

        /** Returns empty if the application has not chosen. */
        static Optional<OwnManagers> chosenIn(Environment environment) {
            return Optional.ofNullable(Binder.get(environment)
                    .bind("nemcon.transaction-managers", OwnManagers.class)
                    .orElse(null));
        }

        static boolean join(Environment environment) {
            return chosenIn(environment).equals(Optional.of(JOIN));
        }
    }

    /** Whether to enable Nemcon in this application. */
    private boolean enabled = true;

    /**
     * Nodes of the group, as a list of host:port; some of them are enough. Without a group the application has an
     * embedded ledger.
     */
    private @Nullable List<String> group;

    /**
     * Folder of the embedded ledger, which only one instance can use at a time. Default: nemcon-data, and nemcon-data-2
     * and so on for further instances on the same machine. An application that has moved to a group still finishes the
     * transactions in this folder.
     */
    private @Nullable Path folder;

    /**
     * Whether the embedded ledger is kept in memory, which is the default in tests. It has no effect if a group or a
     * folder is set.
     */
    private boolean inMemory;

    /** Name of this application in listings and messages. Default: spring.application.name. */
    private @Nullable String name;

    /** Secret of this application's credential, at least 8 characters. */
    private @Nullable String secret;

    /** File with the secret, in place of nemcon.secret. It can be replaced while the application runs. */
    private @Nullable Path secretFile;

    /** PEM file of the certificates that the certificates of the group's nodes are checked against. Turns TLS on. */
    private @Nullable Path trust;

    /** PEM file of this application's certificate chain, for groups that require one. */
    private @Nullable Path certificate;

    /** PEM file of the private key of that certificate. */
    private @Nullable Path privateKey;

    /** Time after which a transaction is rolled back, unless it has a timeout of its own. */
    private Duration transactionTimeout = NemconConfig.TRANSACTION_TIMEOUT;

    /** How long a shutdown waits for the transactions that this application has joined, and then for its own. */
    private Duration closeTimeout = NemconConfig.CLOSE_TIMEOUT;

    /**
     * Where the decision of a transaction over several databases is stored: always in the ledger (group), or in one of
     * the databases where that is safe (auto).
     */
    private DecidedBy decidedBy = DecidedBy.AUTO;

    /**
     * Databases by name. Each is a DataSource bean of that name.
     */
    private Map<String, DatabaseProperties> datasource = new LinkedHashMap<>();

    /**
     * Whether the application's own JPA and JDBC transaction managers commit separately (separate), or commit
     * atomically in Nemcon's transactions (join). An application with such managers and several resources has to set
     * it.
     */
    private @Nullable OwnManagers transactionManagers;

    /** Whether a set-up or a statement with which data can go wrong is stopped (refuse) or only logged (warn). */
    private RiskPolicy risks = RiskPolicy.REFUSE;

    /** Risks that are neither refused nor logged as warnings. Each is an id, or id:subject. */
    private List<String> acceptedRisks = new ArrayList<>();

    /** Nodes that are preferred for reads that need not be linearizable, as a list of host:port. */
    private List<String> readFrom = new ArrayList<>();

    /** How long one request to the group is tried before it fails. */
    private Duration requestTimeout = NemconConfig.REQUEST_TIMEOUT;

    /** How long the group keeps the session of this application while it is silent, 100 ms to 1 h. When the session
     * ends, its locks are lost, and what it had not decided is rolled back. */
    private Duration sessionTtl = NemconConfig.SESSION_TTL;

    /** Maximum number of open transactions. */
    private int transactionsMax = NemconConfig.TRANSACTIONS_MAX;

    /** Maximum number of branches of one transaction, up to 256. */
    private int branchesMax = NemconConfig.BRANCHES_MAX;

    /** Maximum number of threads that prepare and commit branches in parallel. */
    private int threadsMax = NemconConfig.THREADS_MAX;

    public boolean isEnabled() {
        return enabled;
    }

    public void setEnabled(boolean enabled) {
        this.enabled = enabled;
    }

    public @Nullable List<String> getGroup() {
        return group;
    }

    public void setGroup(@Nullable List<String> group) {
        this.group = group;
    }

    public @Nullable Path getFolder() {
        return folder;
    }

    public void setFolder(@Nullable Path folder) {
        this.folder = folder;
    }

    public boolean isInMemory() {
        return inMemory;
    }

    public void setInMemory(boolean inMemory) {
        this.inMemory = inMemory;
    }

    public @Nullable String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name;
    }

    public @Nullable String getSecret() {
        return secret;
    }

    public void setSecret(@Nullable String secret) {
        this.secret = secret;
    }

    public @Nullable Path getSecretFile() {
        return secretFile;
    }

    public void setSecretFile(@Nullable Path secretFile) {
        this.secretFile = secretFile;
    }

    public @Nullable Path getTrust() {
        return trust;
    }

    public void setTrust(@Nullable Path trust) {
        this.trust = trust;
    }

    public @Nullable Path getCertificate() {
        return certificate;
    }

    public void setCertificate(@Nullable Path certificate) {
        this.certificate = certificate;
    }

    public @Nullable Path getPrivateKey() {
        return privateKey;
    }

    public void setPrivateKey(@Nullable Path privateKey) {
        this.privateKey = privateKey;
    }

    public Duration getCloseTimeout() {
        return closeTimeout;
    }

    public void setCloseTimeout(Duration closeTimeout) {
        this.closeTimeout = closeTimeout;
    }

    public Duration getTransactionTimeout() {
        return transactionTimeout;
    }

    public void setTransactionTimeout(Duration transactionTimeout) {
        this.transactionTimeout = transactionTimeout;
    }

    public DecidedBy getDecidedBy() {
        return decidedBy;
    }

    public void setDecidedBy(DecidedBy decidedBy) {
        this.decidedBy = decidedBy;
    }

    public Map<String, DatabaseProperties> getDatasource() {
        return datasource;
    }

    public void setDatasource(Map<String, DatabaseProperties> datasource) {
        this.datasource = datasource;
    }

    public @Nullable OwnManagers getTransactionManagers() {
        return transactionManagers;
    }

    public void setTransactionManagers(OwnManagers transactionManagers) {
        this.transactionManagers = transactionManagers;
    }

    public RiskPolicy getRisks() {
        return risks;
    }

    public void setRisks(RiskPolicy risks) {
        this.risks = risks;
    }

    public List<String> getAcceptedRisks() {
        return acceptedRisks;
    }

    public void setAcceptedRisks(List<String> acceptedRisks) {
        this.acceptedRisks = acceptedRisks;
    }

    public List<String> getReadFrom() {
        return readFrom;
    }

    public void setReadFrom(List<String> readFrom) {
        this.readFrom = readFrom;
    }

    public Duration getRequestTimeout() {
        return requestTimeout;
    }

    public void setRequestTimeout(Duration requestTimeout) {
        this.requestTimeout = requestTimeout;
    }

    public Duration getSessionTtl() {
        return sessionTtl;
    }

    public void setSessionTtl(Duration sessionTtl) {
        this.sessionTtl = sessionTtl;
    }

    public int getTransactionsMax() {
        return transactionsMax;
    }

    public void setTransactionsMax(int transactionsMax) {
        this.transactionsMax = transactionsMax;
    }

    public int getBranchesMax() {
        return branchesMax;
    }

    public void setBranchesMax(int branchesMax) {
        this.branchesMax = branchesMax;
    }

    public int getThreadsMax() {
        return threadsMax;
    }

    public void setThreadsMax(int threadsMax) {
        this.threadsMax = threadsMax;
    }

    /**
     * Returns the client's configuration.
     *
     * @param application name of the client if the properties have none
     * @param own supplies the ledger folder of this instance; called only if the properties don't say where the ledger
     *     is
     */
    NemconConfig config(String application, Supplier<Path> own) {
        NemconConfig config = ledger(own).decidedBy(decidedBy).risks(risks);
        config = set("accepted-risks", config::acceptedRisks, acceptedRisks);
        config = set("name", config::name, name == null ? application : name);
        config = set("transaction-timeout", config::transactionTimeout, transactionTimeout);
        config = set("request-timeout", config::requestTimeout, requestTimeout);
        config = set("session-ttl", config::sessionTtl, sessionTtl);
        config = set("close-timeout", config::closeTimeout, closeTimeout);
        config = set("transactions-max", config::transactionsMax, transactionsMax);
        config = set("branches-max", config::branchesMax, branchesMax);
        config = set("threads-max", config::threadsMax, threadsMax);
        if (!readFrom.isEmpty()) {
            config = set("read-from", config::readFrom, String.join(",", readFrom));
        }
        if (secret != null) {
            config = config.secret(secret);
        }
        if (secretFile != null) {
            config = set("secret-file", config::secretFile, secretFile);
        }
        if (trust != null) {
            config = config.trust(trust);
        }
        if (certificate != null && privateKey != null) {
            config = config.clientCertificate(certificate, privateKey);
        } else if (certificate != null || privateKey != null) {
            throw new IllegalArgumentException(
                    "nemcon.certificate and nemcon.private-key must be set together, but only one of them is set");
        }
        return config;
    }

    private static <T> NemconConfig set(String property, Function<T, NemconConfig> setter, T value) {
        try {
            return setter.apply(value);
        } catch (IllegalArgumentException refused) {
            throw new IllegalArgumentException("nemcon." + property + ": " + refused.getMessage(), refused);
        }
    }

    private NemconConfig ledger(Supplier<Path> own) {
        String nodes = group == null ? null : String.join(",", group);
        if (nodes != null && nodes.isBlank()) { // an unset variable must not silently give each instance its own ledger
            throw new IllegalArgumentException(
                    "nemcon.group is empty: set it to the nodes of the group, comma-separated"
                            + " host:port, or remove the property to use an embedded ledger");
        }
        if (nodes != null) {
            return NemconConfig.group(nodes);
        }
        if (inMemory && folder == null) { // a test may inherit the secret without the group
            return NemconConfig.inMemory();
        }
        if (secret != null || secretFile != null) {
            throw new IllegalArgumentException("nemcon." + (secret != null ? "secret" : "secret-file")
                    + " is set, but nemcon.group is not: set nemcon.group to the nodes of the group, or remove the"
                    + " secret to use an embedded ledger");
        }
        return NemconConfig.embedded(folder != null ? folder : own.get());
    }
}

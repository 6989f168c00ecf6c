package io.nemcon.spring.boot;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.spring.boot.datasource.DatabaseProperties;
import io.nemcon.xa.setup.NemconSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
        Map<String, @Nullable Object> values = new HashMap<>();
        values.put("group", group == null ? null : String.join(",", group));
        values.put("folder", folder);
        values.put("in-memory", inMemory);
        values.put("name", name == null ? application : name);
        values.put("decided-by", decidedBy);
        values.put("risks", risks);
        values.put("accepted-risks", acceptedRisks.isEmpty() ? null : String.join(",", acceptedRisks));
        values.put("transaction-timeout", transactionTimeout);
        values.put("request-timeout", requestTimeout);
        values.put("session-ttl", sessionTtl);
        values.put("close-timeout", closeTimeout);
        values.put("transactions-max", transactionsMax);
        values.put("branches-max", branchesMax);
        values.put("threads-max", threadsMax);
        values.put("read-from", readFrom.isEmpty() ? null : String.join(",", readFrom));
        values.put("secret", secret);
        values.put("secret-file", secretFile);
        values.put("trust", trust);
        values.put("certificate", certificate);
        values.put("private-key", privateKey);
        Map<String, String> texts = new HashMap<>();
        values.forEach((key, value) ->
                Optional.ofNullable(value).ifPresent(set -> texts.put("nemcon." + key, set.toString())));
        return NemconSettings.of(texts).client(own);
    }
}

package io.nemcon.spring.boot;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.spring.boot.datasource.DatabaseProperties;
import io.nemcon.xa.setup.NemconSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * Properties of an application's transactions: {@code nemcon.*}.
 *
 * @param enabled Whether to enable Nemcon in this application.
 * @param group Nodes of the group, as a list of host:port; some of them are enough. Without a group the application has
 *     an embedded ledger.
 * @param folder Folder of the embedded ledger, which only one instance can use at a time. Default: nemcon-data, and
 *     nemcon-data-2 and so on for further instances on the same machine. An application that has moved to a group still
 *     finishes the transactions in this folder.
 * @param inMemory Whether the embedded ledger is kept in memory, which is the default in tests. It has no effect if a
 *     group or a folder is set.
 * @param name Name of this application in listings and messages. Default: spring.application.name.
 * @param secret Secret of this application's credential, at least 8 characters.
 * @param secretFile File with the secret, in place of nemcon.secret. It can be replaced while the application runs.
 * @param trust PEM file of the certificates that the certificates of the group's nodes are checked against. Turns TLS
 *     on.
 * @param certificate PEM file of this application's certificate chain, for groups that require one.
 * @param privateKey PEM file of the private key of that certificate.
 * @param transactionTimeout Time after which a transaction is rolled back, unless it has a timeout of its own.
 * @param closeTimeout How long a shutdown waits for the transactions that this application has joined, and then for its
 *     own.
 * @param decidedBy Where the decision of a transaction over several databases is stored: always in the ledger (group),
 *     or in one of the databases where that is safe (auto).
 * @param datasource Databases by name. Each is a DataSource bean of that name.
 * @param transactionManagers Whether the application's own JPA and JDBC transaction managers commit separately
 *     (separate), or commit atomically in Nemcon's transactions (join). An application with such managers and several
 *     resources has to set it.
 * @param risks Whether a set-up or a statement with which data can go wrong is stopped (refuse) or only logged (warn).
 * @param acceptedRisks Risks that are neither refused nor logged as warnings. Each is an id, or id:subject.
 * @param readFrom Nodes that are preferred for reads that need not be linearizable, as a list of host:port.
 * @param requestTimeout How long one request to the group is tried before it fails.
 * @param sessionTtl How long the group keeps the session of this application while it is silent, 100 ms to 1 h. When
 *     the session ends, its locks are lost, and what it had not decided is rolled back.
 * @param transactionsMax Maximum number of open transactions.
 * @param branchesMax Maximum number of branches of one transaction, up to 256.
 * @param threadsMax Maximum number of threads that prepare and commit branches in parallel.
 */
@ConfigurationProperties("nemcon")
public record NemconProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable List<String> group,
        @Nullable Path folder,
        @DefaultValue("false") boolean inMemory,
        @Nullable String name,
        @Nullable String secret,
        @Nullable Path secretFile,
        @Nullable Path trust,
        @Nullable Path certificate,
        @Nullable Path privateKey,
        @DefaultValue("60s") Duration transactionTimeout,
        @DefaultValue("10s") Duration closeTimeout,
        @DefaultValue("auto") DecidedBy decidedBy,
        @DefaultValue Map<String, DatabaseProperties> datasource,
        @Nullable OwnManagers transactionManagers,
        @DefaultValue("refuse") RiskPolicy risks,
        @DefaultValue List<String> acceptedRisks,
        @DefaultValue List<String> readFrom,
        @DefaultValue("10s") Duration requestTimeout,
        @DefaultValue("10s") Duration sessionTtl,
        @DefaultValue("100000") int transactionsMax,
        @DefaultValue("64") int branchesMax,
        @DefaultValue("64") int threadsMax) {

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

    /** Leaves out the values, because the secret is among them. */
    @Override
    public String toString() {
        return "NemconProperties";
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

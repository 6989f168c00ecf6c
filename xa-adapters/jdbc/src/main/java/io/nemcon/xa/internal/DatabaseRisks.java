package io.nemcon.xa.internal;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The risks of one database, with its resource's name as their subject. Reporting one never throws, so that it stops
 * neither a fallback nor recovery: a refused risk stops new branches, and the builder asks for it before it registers
 * the database. Thread-safe.
 */
public final class DatabaseRisks {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseRisks.class);

    private static final Pattern IN_MEMORY =
            Pattern.compile("jdbc:\\w+:((tcp|ssl)://[^/]*/)?(mem|memory):.*|.*:memory:.*", Pattern.DOTALL);

    /** The kinds that every start of a data source looks for again. */
    private static final Set<RiskKind> OF_SERVERS = EnumSet.of(
            RiskKind.DATABASE_PROXY,
            RiskKind.MISSING_COMMIT_MARKERS,
            RiskKind.OUTDATED_TABLES,
            RiskKind.SEVERAL_SERVERS,
            RiskKind.SHARED_EMBEDDED_LEDGER,
            RiskKind.UNCAPTURED_ROUTINE,
            RiskKind.UNFORCED_COMMITS,
            RiskKind.UNNOTICED_RESTORE,
            RiskKind.UNSAFE_LAST_RESOURCE,
            RiskKind.UNSAFE_REPLICATION);

    private final RiskRegistry registry;
    private final String resource;
    private final boolean onlyResource;
    private final boolean inMemory;

    public DatabaseRisks(AdapterSettings settings) {
        this.registry = RiskRegistry.of(settings.risks());
        this.resource = settings.name().value();
        this.onlyResource = settings.isOnlyResource();
        this.inMemory = IN_MEMORY.matcher(settings.url()).matches();
    }

    /**
     * Whether this database can have such a risk. The only resource has no other one to disagree with, and a database
     * in memory does not outlive a crash.
     */
    public boolean applies(RiskKind kind) {
        if (onlyResource) {
            return kind == RiskKind.OUTDATED_TABLES || kind == RiskKind.DATABASE_PROXY;
        }
        return !(inMemory && kind.needsCrash());
    }

    public boolean isInMemory() {
        return inMemory;
    }

    /** Whether such a risk would be refused. */
    public boolean refuses(RiskKind kind) {
        return applies(kind) && registry.refuses(kind, resource);
    }

    /** Reports a risk. If it is refused, the database gets no new branch until it is withdrawn. */
    public void report(RiskKind kind, String detail) {
        if (applies(kind)) {
            registry.reportResource(kind, resource, detail);
        }
    }

    /** Reports the risks among these findings, and logs the other notes as warnings. */
    public void report(List<Finding> findings) {
        Map<RiskKind, String> details = new EnumMap<>(RiskKind.class);
        for (Finding one : findings) {
            RiskKind kind = one.risk();
            if (kind == null) {
                if (one.verdict() == Finding.Verdict.NOTE) {
                    LOG.warn("resource {}: {}", resource, one.sentence());
                }
            } else if (one.verdict() == Finding.Verdict.SKIPPED) {
                notChecked(kind, one.words());
            } else {
                details.merge(kind, one.wordsAndFix(), (first, second) -> first + ". Also, " + second);
            }
        }
        details.forEach(this::report);
    }

    /** Reports a risk that stops no branch, and returns it if it is refused. The caller then stops what it concerns. */
    public Optional<Risk> refusalOf(RiskKind kind, String detail) {
        return applies(kind)
                ? Optional.of(registry.report(kind, resource, detail))
                        .filter(risk -> risk.status() == Risk.Status.REFUSED)
                : Optional.empty();
    }

    /** Reports a risk of the branch that is about to begin, and throws if it is refused. */
    public void checkBranch(RiskKind kind, String detail) throws SQLException {
        if (applies(kind)) {
            registry.checkStatement(kind, resource, detail);
        }
    }

    public void notChecked(RiskKind kind, String reason) {
        if (applies(kind)) {
            registry.notChecked(kind, resource, reason);
        }
    }

    public void withdraw(RiskKind kind) {
        registry.withdraw(kind, resource);
    }

    /** Withdraws a risk unless it is listed for another cause. */
    public void withdraw(RiskKind kind, String detail) {
        if (listed().stream()
                .anyMatch(risk -> risk.kind() == kind && risk.detail().equals(detail))) {
            withdraw(kind);
        }
    }

    /** Withdraws what a failed start has found, because its cause may have been removed since. */
    public void forgetFailedStart() {
        for (Risk risk : listed()) {
            boolean foundAgain = OF_SERVERS.contains(risk.kind())
                    ? risk.needsAttention()
                    : risk.kind() == RiskKind.LOCAL_MODE_FALLBACK && risk.status() == Risk.Status.REFUSED;
            if (foundAgain) {
                withdraw(risk.kind());
            }
        }
    }

    /** Throws if a refused risk stops new branches; the cause is a {@link RiskRefusedException}. */
    public void requireUsable() throws SQLException {
        registry.requireUsable(resource);
    }

    private List<Risk> listed() {
        return registry.list().stream()
                .filter(risk -> risk.subject().equals(resource))
                .toList();
    }
}

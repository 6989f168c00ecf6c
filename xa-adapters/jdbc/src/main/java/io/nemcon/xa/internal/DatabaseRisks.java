package io.nemcon.xa.internal;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.spi.AdapterSettings;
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
 * neither a fallback nor recovery; {@link RiskRegistry#reportResource} says what a refused one stops. Thread-safe.
 */
public final class DatabaseRisks {

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseRisks.class);

    private static final Pattern IN_MEMORY =
            Pattern.compile("jdbc:\\w+:((tcp|ssl)://[^/]*/)?(mem|memory):.*|.*:memory:.*", Pattern.DOTALL);

    /** The kinds that every start of a data source looks for again. */
    private static final Set<RiskKind> OF_SERVERS = EnumSet.of(
            RiskKind.DATABASE_PROXY,
            RiskKind.LOCAL_MODE_FALLBACK,
            RiskKind.MISSING_COMMIT_MARKERS,
            RiskKind.OUTDATED_TABLES,
            RiskKind.SEVERAL_SERVERS,
            RiskKind.UNFORCED_COMMITS,
            RiskKind.UNNOTICED_RESTORE,
            RiskKind.UNSAFE_LAST_RESOURCE,
            RiskKind.UNSAFE_REPLICATION);

    /** What is looked for in the only resource, because a second one or a lock may still appear. */
    private static final Set<RiskKind> OF_ONLY_RESOURCE =
            EnumSet.of(RiskKind.DATABASE_PROXY, RiskKind.OUTDATED_TABLES, RiskKind.UNFORCED_COMMITS);

    private final RiskRegistry registry;
    private final String resource;
    private final boolean onlyResource;
    private final boolean inMemory;
    private final boolean disposable;

    public DatabaseRisks(AdapterSettings settings) {
        this.registry = RiskRegistry.of(settings.risks());
        this.resource = settings.name().value();
        this.onlyResource = settings.isOnlyResource();
        this.inMemory = IN_MEMORY.matcher(settings.url()).matches();
        this.disposable = inMemory || settings.isDisposable();
    }

    /** Whether this database can have such a risk. The data of a disposable one need not outlive a crash. */
    public boolean applies(RiskKind kind) {
        return (!onlyResource || OF_ONLY_RESOURCE.contains(kind)) && !(disposable && kind.needsCrash());
    }

    /** Whether such a risk has been found and refused. Cheap. */
    public boolean isRefused(RiskKind kind) {
        return registry.refused(kind, resource) != null;
    }

    /** See {@link RiskRegistry#reportResource}. */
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
                details.merge(kind, one.wordsAndFix(), (first, second) -> first + "; also, " + second);
            }
        }
        details.forEach(this::report);
    }

    /**
     * Reports a risk of a commit beside other resources, and returns it if it is refused. The caller then stops that
     * commit.
     */
    public Optional<Risk> refusalOf(RiskKind kind, String detail) {
        return applies(kind) && registry.hasSeveralResources()
                ? Optional.of(registry.report(kind, resource, detail))
                        .filter(risk -> risk.status() == Risk.Status.REFUSED)
                : Optional.empty();
    }

    public void notChecked(RiskKind kind, String reason) {
        if (applies(kind) && !onlyResource) {
            registry.notChecked(kind, resource, reason);
        }
    }

    public void withdraw(RiskKind kind) {
        registry.withdraw(kind, resource);
    }

    /** Withdraws a risk unless it is known for another cause. */
    public void withdraw(RiskKind kind, String detail) {
        registry.withdraw(kind, resource, detail);
    }

    /** Withdraws what a failed start has found, because its cause may have been removed since. */
    public void forgetFailedStart() {
        Set<RiskKind> foundAgain = EnumSet.copyOf(OF_SERVERS);
        for (Risk risk : registry.list()) {
            if (risk.subject().equals(resource) && risk.status() == Risk.Status.NOT_CHECKED) {
                foundAgain.remove(risk.kind());
            }
        }
        foundAgain.forEach(this::withdraw);
    }

    /** See {@link RiskRegistry#checkBeforeOpening}. */
    public void checkBeforeOpening() {
        registry.checkBeforeOpening(resource);
    }
}

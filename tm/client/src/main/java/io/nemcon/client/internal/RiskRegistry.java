package io.nemcon.client.internal;

import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.Risk.Status;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.client.risk.Risks;
import java.sql.SQLException;
import java.sql.SQLNonTransientException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Collects the risks of one client, and applies its policy to them. A risk is identified by its kind and subject, and
 * is logged once, so callers need no flags of their own. Thread-safe.
 *
 * <p>A subject is short, stable and free of secrets, commas and spaces, because users write it in their configuration.
 * A detail has at most two sentences, which say what was found and what cures it. The kind adds a third.
 */
public final class RiskRegistry implements Risks {
    /** Limit of listed subjects of one kind and status. Further ones are still refused, but neither listed nor logged. */
    static final int SUBJECTS_MAX = 50;

    private static final Set<RiskKind> WAITING_FOR_OTHER_LEDGER =
            Set.of(RiskKind.SHARED_EMBEDDED_LEDGER, RiskKind.SEVERAL_GROUPS);

    private record Key(RiskKind kind, String subject) {}

    private final RiskPolicy policy;
    private final AcceptedRisks accepted;
    private final boolean ledgerInMemory;
    private final RiskLog log = new RiskLog(this);
    private final WriteChecks writes = new WriteChecks(this);
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    /** The details of the risks that stop a resource's coordinated transactions, by resource. Not all are listed. */
    private final Map<String, Map<RiskKind, String>> ofResources = new ConcurrentHashMap<>();
    /** The names of the databases and brokers that transactions can use. */
    private final Set<String> resources = ConcurrentHashMap.newKeySet();
    /** Replaced under the lock, and never changed. */
    private volatile Map<Key, Risk> risks = Map.of();

    /** @param ledgerInMemory whether risks that {@linkplain RiskKind#needsCrash need a crash} are accepted */
    public RiskRegistry(RiskPolicy policy, List<String> accepted, boolean ledgerInMemory) {
        this.policy = policy;
        this.accepted = new AcceptedRisks(accepted);
        this.ledgerInMemory = ledgerInMemory;
        this.accepted.unknownIds().forEach(log::unknownAcceptedId);
    }

    /** Returns the registry behind a client's risks. For any other implementation it returns a new one that warns. */
    public static RiskRegistry of(Risks risks) {
        return risks instanceof RiskRegistry registry ? registry : new RiskRegistry(RiskPolicy.WARN, List.of(), false);
    }

    @Override
    public List<Risk> list() {
        return List.copyOf(risks.values());
    }

    @Override
    public RiskPolicy policy() {
        return policy;
    }

    /** Returns the log of these risks, which also writes the summary at start-up. */
    public RiskLog log() {
        return log;
    }

    /** Returns the checks that run before a thread's writes. */
    public WriteChecks writes() {
        return writes;
    }

    /** Counts a database or broker that transactions can use, until it is {@linkplain #resourceClosed closed}. */
    public void expectResource(String resource) {
        if (resources.add(resource) && hasSeveralResources()) {
            resources.forEach(this::reportAllOf);
        }
    }

    /** Whether the application has more than one database or broker that transactions can use. Cheap. */
    public boolean hasSeveralResources() {
        return resources.size() > 1;
    }

    /** Whether this risk would be refused. */
    public boolean refuses(RiskKind kind, String subject) {
        return statusOf(kind, subject) == Status.REFUSED;
    }

    /** Whether the configuration accepts this risk. */
    public boolean accepts(RiskKind kind, String subject) {
        return accepted.contains(kind, subject);
    }

    /** Whether a check for this risk can still change anything. Cheap, so that it can guard an expensive check. */
    public boolean isWorthChecking(RiskKind kind, String subject) {
        Risk known = risks.get(new Key(kind, subject));
        return known == null || known.status() == Status.REFUSED || known.status() == Status.NOT_CHECKED;
    }

    /**
     * Records a risk before the start or the call that it concerns has an effect.
     *
     * @throws RiskRefusedException if it is refused
     */
    public void check(RiskKind kind, String subject, String detail) {
        Risk risk = report(kind, subject, detail);
        if (risk.status() == Status.REFUSED) {
            throw new RiskRefusedException(risk);
        }
    }

    /** Like {@link #check}, for JDBC. Inside a transaction, the caller marks that for rollback if this throws. */
    public void checkStatement(RiskKind kind, String subject, String detail) throws SQLException {
        Risk risk = report(kind, subject, detail);
        if (risk.status() == Status.REFUSED) {
            throw refusalOfStatement(risk);
        }
    }

    /** Records a risk and returns it. It never throws: if the status is REFUSED, the caller stops what it can. */
    public Risk report(RiskKind kind, String subject, String detail) {
        Risk risk = new Risk(kind, subject, detail, statusOf(kind, subject));
        record(risk);
        return risk;
    }

    /**
     * Records a risk that matters only when a resource's transactions are coordinated. Unless it is a note, it is
     * listed only when the application has several resources, or has begun such a transaction. If it is refused, it stops
     * those transactions until it is {@linkplain #withdraw withdrawn}. Recovery and plain transactions go on.
     */
    public void reportResource(RiskKind kind, String resource, String detail) {
        if (!kind.isNote()) {
            ofResources
                    .computeIfAbsent(resource, name -> new ConcurrentHashMap<>())
                    .putIfAbsent(kind, detail);
        }
        if (kind.isNote() || hasSeveralResources()) {
            report(kind, resource, detail);
        }
    }

    /**
     * Checks a resource that is about to be opened beside another one. The second resource has the first one checked too.
     *
     * @throws RiskRefusedException if a risk of {@link #reportResource} is refused
     */
    public void checkBeforeOpening(String resource) {
        List<String> others =
                resources.stream().filter(other -> !other.equals(resource)).toList();
        if (others.size() == 1) {
            checkAllOf(others.get(0));
        }
        if (!others.isEmpty()) {
            checkAllOf(resource);
        }
    }

    private void checkAllOf(String resource) {
        risksOf(resource).forEach((kind, detail) -> check(kind, resource, detail));
    }

    private void reportAllOf(String resource) {
        risksOf(resource).forEach((kind, detail) -> report(kind, resource, detail));
    }

    /**
     * Returns the refused risk that keeps a coordinated transaction from using this resource; null if there is none.
     * Cheap.
     *
     * @param alone whether only a lock coordinates the transaction, so that a crash can only lose all of it
     */
    public @Nullable Risk refusalOfResource(String resource, boolean alone) {
        for (Map.Entry<RiskKind, String> found : risksOf(resource).entrySet()) {
            if (!(alone && found.getKey() == RiskKind.UNFORCED_COMMITS)) {
                Risk risk = report(found.getKey(), resource, found.getValue());
                if (risk.status() == Status.REFUSED) {
                    return risk;
                }
            }
        }
        return null;
    }

    private Map<RiskKind, String> risksOf(String resource) {
        return ofResources.getOrDefault(resource, Map.of());
    }

    /**
     * Stops a start during which risks were only {@linkplain #report reported}, so that all of them are logged. A job
     * that waits for another ledger stops no start, because in a rolling deployment that one ends only afterwards.
     *
     * @throws RiskRefusedException for the first one that is refused
     */
    public void requireNoneRefused() {
        for (Risk risk : list()) {
            if (risk.status() == Status.REFUSED && !WAITING_FOR_OTHER_LEDGER.contains(risk.kind())) {
                throw new RiskRefusedException(risk);
            }
        }
    }

    /** Returns this risk if it has been found and refused; otherwise null. Cheap. */
    public @Nullable Risk refused(RiskKind kind, String subject) {
        Risk known = risks.get(new Key(kind, subject));
        return known != null && known.status() == Status.REFUSED ? known : null;
    }

    /** Records that a check could not run. That stops nothing, and does not replace a risk that was found. */
    public void notChecked(RiskKind kind, String subject, String reason) {
        boolean isAccepted = statusOf(kind, subject) == Status.ACCEPTED;
        record(new Risk(kind, subject, reason, isAccepted ? Status.ACCEPTED : Status.NOT_CHECKED));
    }

    /** Removes a risk, because a check has shown that it no longer exists. Cheap if it is not listed. */
    public void withdraw(RiskKind kind, String subject) {
        Map<RiskKind, String> ofResource = ofResources.get(subject);
        if (ofResource != null) {
            ofResource.remove(kind);
        }
        Key key = new Key(kind, subject);
        if (!risks.containsKey(key)) {
            return;
        }
        Risk ended;
        synchronized (this) {
            Map<Key, Risk> changed = new LinkedHashMap<>(risks);
            ended = changed.remove(key);
            risks = changed;
        }
        if (ended != null) {
            log.withdrawn(ended);
            listeners.forEach(Runnable::run);
        }
    }

    /** Removes a risk that can have several causes, unless it is known for another one than this detail names. */
    public void withdraw(RiskKind kind, String subject, String detail) {
        Risk listed = risks.get(new Key(kind, subject));
        String known = risksOf(subject).getOrDefault(kind, listed == null ? null : listed.detail());
        if (detail.equals(known)) {
            withdraw(kind, subject);
        }
    }

    /** Removes the risks of a resource that this process no longer uses. */
    public void resourceClosed(String resource) {
        resources.remove(resource);
        ofResources.remove(resource);
        log.resourceClosed(resource);
        for (Risk risk : list()) {
            if (risk.subject().equals(resource) || risk.subject().startsWith(resource + ":")) {
                withdraw(risk.kind(), risk.subject());
            }
        }
    }

    /** Runs the listener after each change of the list, on the thread that made it. The listener must not block. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Returns the refusal among the causes of this failure; null if there is none. */
    public static @Nullable RiskRefusedException refusalIn(@Nullable Throwable failure) {
        int depthMax = 32; // A chain of causes can be circular.
        for (int depth = 0; failure != null && depth < depthMax; depth++, failure = failure.getCause()) {
            if (failure instanceof RiskRefusedException refused) {
                return refused;
            }
        }
        return null;
    }

    /** Returns the exception for a JDBC call that this risk stops. */
    public static SQLException refusalOfStatement(Risk risk) {
        return new SQLNonTransientException(risk.message(), "25000", new RiskRefusedException(risk));
    }

    private Status statusOf(RiskKind kind, String subject) {
        if (accepted.contains(kind, subject)) {
            return Status.ACCEPTED;
        }
        if (kind.isNote()) {
            return Status.NOTE;
        }
        if (policy == RiskPolicy.WARN) {
            return Status.OPEN;
        }
        return ledgerInMemory && kind.needsCrash() ? Status.ACCEPTED : Status.REFUSED;
    }

    private void record(Risk risk) {
        Key key = new Key(risk.kind(), risk.subject());
        if (!isNews(risk, risks.get(key))) {
            return;
        }
        synchronized (this) {
            Risk known = risks.get(key);
            if (!isNews(risk, known) || (known == null && countLike(risk) >= SUBJECTS_MAX)) {
                return;
            }
            Map<Key, Risk> changed = new LinkedHashMap<>(risks);
            changed.put(key, risk);
            risks = changed;
        }
        log.found(risk);
        listeners.forEach(Runnable::run);
    }

    private static boolean isNews(Risk risk, @Nullable Risk known) {
        return known == null || (known.status() == Status.NOT_CHECKED && risk.status() != Status.NOT_CHECKED);
    }

    private long countLike(Risk risk) {
        return risks.values().stream()
                .filter(other -> other.kind() == risk.kind() && other.status() == risk.status())
                .count();
    }
}

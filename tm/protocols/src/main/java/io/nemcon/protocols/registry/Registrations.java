package io.nemcon.protocols.registry;

import static java.util.Objects.requireNonNull;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.ledger.Footprint;
import io.nemcon.core.ledger.ForeignInstances;
import io.nemcon.core.ledger.Limits;
import io.nemcon.core.ledger.RegistryCopy;
import io.nemcon.core.protocol.Command.UpdateForeign;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Result;
import io.nemcon.protocols.http.Capacity;
import io.nemcon.protocols.http.RefusedException;
import io.nemcon.protocols.http.Response;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The leader's copy of one protocol's instances, during one term. It is ahead of the ledger: a change is made here at
 * once, and is written to the log with the next update. One update is under way at a time, so these clients cannot crowd
 * out transactions. If an update fails, this copy is given up, and the leader reads a new one from the ledger. Used on
 * the leader's thread.
 */
public final class Registrations {
    private static final int UPDATE_BYTES_MAX = 64 * 1024;
    private static final int CHANGE_BYTES = 1_000;

    /** The group's log and ledger. Its futures complete on the leader's thread. */
    public interface Log {
        CompletableFuture<Result> update(UpdateForeign update);

        /** Whether another protocol has an instance with this key. */
        CompletableFuture<Boolean> isTaken(InstanceKey key);

        /** Whether the ledger has no instance with this key. */
        CompletableFuture<Boolean> lacks(InstanceKey key);

        /** Returns the ledger version that is in force. */
        int version();

        /** Returns why the group's memory budget has no room for so many more bytes; empty if it has. */
        String admitOrRefuse(long bytes);
    }

    private record Stored(Instance instance, String document) {
        int bytes() {
            return ForeignInstances.bytesOf(instance) + document.length();
        }
    }

    /** @param stored null for a removal */
    private record Write(InstanceKey key, @Nullable Stored stored, boolean expired, CompletableFuture<Void> logged) {}

    private final UpdateForeign.Source source;
    private final Log log;
    private final Map<InstanceKey, Stored> stored = new HashMap<>();
    private final Map<ServiceName, Integer> sizes = new HashMap<>();

    /** An instance that changes again keeps its place, so no more wait than there are instances. */
    private final Map<InstanceKey, Write> waiting = new LinkedHashMap<>();

    /** Instances that an operator may have removed from the ledger, so that even an equal registration is logged. */
    private final Set<InstanceKey> missing = new HashSet<>();

    private final ExpiryLimit expiry;
    private CompletableFuture<Void> newest = CompletableFuture.completedFuture(null);
    private long changes;
    private boolean underWay;
    private boolean closed;

    public Registrations(UpdateForeign.Source source, Log log, List<RegistryCopy.Row> rows, int expiryPercent) {
        this.expiry = new ExpiryLimit(expiryPercent);
        this.source = source;
        this.log = log;
        rows.forEach(
                row -> store(row.registered().key(), new Stored(row.registered().instance(), row.document())));
    }

    /** Returns the document of an instance that is registered. */
    public String document(InstanceKey key) {
        return requireNonNull(stored.get(key)).document();
    }

    /** Completes if no other protocol has this key, and fails with a conflict otherwise. */
    public CompletableFuture<Void> claim(InstanceKey key) {
        return log.isTaken(key).thenAcceptBoth(log.lacks(key), (taken, lacking) -> {
            if (lacking && stored.containsKey(key)) {
                missing.add(key);
            }
            if (taken) {
                throw new RefusedException(
                        Response.CONFLICT, "instance " + key + " is registered through another protocol");
            }
        });
    }

    /**
     * Checks the limits before a client's registration is {@linkplain #put put}. A change of health is never refused.
     *
     * @throws RefusedException if there is no room for it
     */
    public void requireRoom(Instance instance, String document) {
        InstanceKey key = instance.key();
        Capacity.warnIfNear("registrationLengthMax", RegistryLimits.REGISTRATION_LENGTH_MAX, document.length(), key);
        Capacity.warnIfNear(
                "serviceNameLengthMax",
                ServiceName.LENGTH_MAX,
                key.service().value().length(),
                key);
        if (document.length() > RegistryLimits.REGISTRATION_LENGTH_MAX) {
            throw RefusedException.limit(
                    Response.TOO_LARGE, "registrationLengthMax", RegistryLimits.REGISTRATION_LENGTH_MAX);
        }
        if (document.length() > RegistryLimits.SHORT_REGISTRATION_LENGTH) {
            requireUpgrade("a registration of more than " + RegistryLimits.SHORT_REGISTRATION_LENGTH + " characters");
        }
        Stored before = stored.get(instance.key());
        if (before == null && stored.size() >= Limits.INSTANCES_PER_PROTOCOL_MAX) {
            requireUpgrade("a registry of more than " + Limits.INSTANCES_PER_PROTOCOL_MAX + " instances");
        }
        long footprint = Footprint.ofInstance(instance, document)
                - (before == null ? 0 : Footprint.ofInstance(before.instance(), before.document()));
        String refusal = footprint > 0 ? log.admitOrRefuse(footprint) : "";
        if (!refusal.isEmpty()) {
            throw new RefusedException(Response.TOO_MANY_REQUESTS, refusal);
        }
    }

    /** Refuses something while the group has nodes that could not read it. */
    public void requireUpgrade(String what) {
        if (log.version() < LedgerVersions.WITH_LARGE_SITES) {
            throw RegistryLimits.needsUpgrade(what);
        }
    }

    /** Adds or replaces an instance. Nothing is logged if it is the same as before. */
    public void put(Instance instance, String document) {
        Stored now = new Stored(instance, document);
        if (missing.contains(instance.key()) || !now.equals(stored.get(instance.key()))) {
            write(instance.key(), now, false);
        }
    }

    public void remove(InstanceKey key, boolean expired) {
        write(key, null, expired);
    }

    /** Whether one more silent instance of this service may be given up now. See {@link ExpiryLimit}. */
    public boolean mayExpire(ServiceName service, long nowNanos) {
        return expiry.mayExpire(service, sizes.getOrDefault(service, 0), nowNanos);
    }

    private void write(InstanceKey key, @Nullable Stored now, boolean expired) {
        if (!closed) {
            store(key, now);
            changes++;
            missing.remove(key);
            Write replaced = waiting.get(key);
            if (replaced == null) {
                newest = new CompletableFuture<>();
            }
            waiting.put(key, new Write(key, now, expired, replaced == null ? newest : replaced.logged()));
            sendNext();
        }
    }

    private void store(InstanceKey key, @Nullable Stored now) {
        Stored before = now == null ? stored.remove(key) : stored.put(key, now);
        int size = sizes.getOrDefault(key.service(), 0) + (now == null ? 0 : 1) - (before == null ? 0 : 1);
        if (size == 0) {
            sizes.remove(key.service());
        } else {
            sizes.put(key.service(), size);
        }
    }

    /** Returns the number of changes so far. */
    long changes() {
        return changes;
    }

    /** Returns a future that completes when all changes so far are committed. */
    CompletableFuture<Void> logged() {
        return newest;
    }

    int size() {
        return stored.size();
    }

    /** Whether this copy was given up. Its changes are ignored then. */
    public boolean isClosed() {
        return closed;
    }

    private void sendNext() {
        if (underWay || waiting.isEmpty()) {
            return;
        }
        List<Write> writes = new ArrayList<>();
        for (int size = 0; size < UPDATE_BYTES_MAX && !waiting.isEmpty(); ) {
            Write next = waiting.values().iterator().next();
            waiting.remove(next.key());
            writes.add(next);
            size += next.stored() == null ? CHANGE_BYTES : next.stored().bytes();
        }
        underWay = true;
        CompletableFuture.completedFuture(writes)
                .thenApply(this::updateOf)
                .thenCompose(log::update)
                .whenComplete((result, failure) -> {
                    underWay = false;
                    if (result instanceof Result.Done) {
                        writes.forEach(write -> write.logged().complete(null));
                        sendNext();
                    } else {
                        close();
                        fail(writes);
                    }
                });
    }

    private UpdateForeign updateOf(List<Write> writes) {
        List<Instance> put = new ArrayList<>();
        List<String> documents = new ArrayList<>();
        List<InstanceKey> removed = new ArrayList<>();
        List<InstanceKey> expired = new ArrayList<>();
        for (Write write : writes) {
            Stored now = write.stored();
            if (now == null) {
                (write.expired() ? expired : removed).add(write.key());
            } else {
                put.add(now.instance());
                documents.add(now.document());
            }
        }
        return new UpdateForeign(source, put, documents, removed, expired);
    }

    /** Gives this copy up. Requests that wait for the log fail, and their nodes send them again. */
    void close() {
        closed = true;
        newest = CompletableFuture.failedFuture(notLogged());
        List<Write> abandoned = List.copyOf(waiting.values());
        waiting.clear();
        fail(abandoned);
    }

    private static void fail(List<Write> writes) {
        writes.forEach(write -> write.logged().completeExceptionally(notLogged()));
    }

    private static WireException notLogged() {
        return new WireException(WireStatus.UNKNOWN_OUTCOME, "the leader could not log the change");
    }
}

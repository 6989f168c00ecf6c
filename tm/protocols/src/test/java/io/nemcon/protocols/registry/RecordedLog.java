package io.nemcon.protocols.registry;

import io.nemcon.core.ledger.RegistryCopy;
import io.nemcon.core.protocol.Command.UpdateForeign;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.Result;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A log that commits each update at once, and keeps the instances that a ledger would have. */
public final class RecordedLog implements Registrations.Log {
    /** Lets every client change every instance. */
    public static final RegistryRights NO_RULES = new RegistryRights(null, () -> false);

    public final List<UpdateForeign> updates = new ArrayList<>();
    private final Map<InstanceKey, RegistryCopy.Row> rows = new TreeMap<>();

    @Override
    public CompletableFuture<Result> update(UpdateForeign update) {
        updates.add(update);
        update.removed().forEach(rows::remove);
        update.expired().forEach(rows::remove);
        for (int i = 0; i < update.put().size(); i++) {
            RegisteredInstance registered =
                    new RegisteredInstance(update.put().get(i), update.source().session(), false, 0, 0);
            rows.put(
                    registered.key(),
                    new RegistryCopy.Row(registered, update.documents().get(i)));
        }
        return CompletableFuture.completedFuture(new Result.Done());
    }

    @Override
    public CompletableFuture<Boolean> isTaken(InstanceKey key) {
        return CompletableFuture.completedFuture(false);
    }

    @Override
    public CompletableFuture<Boolean> lacks(InstanceKey key) {
        return CompletableFuture.completedFuture(false);
    }

    @Override
    public int version() {
        return LedgerVersions.OURS.newest();
    }

    @Override
    public String admitOrRefuse(long bytes) {
        return "";
    }

    public List<RegistryCopy.Row> rows() {
        return List.copyOf(rows.values());
    }

    /** Returns how many instances have each health. */
    public Map<Health, Long> health() {
        return rows.values().stream()
                .collect(
                        Collectors.groupingBy(row -> row.registered().instance().health(), Collectors.counting()));
    }
}

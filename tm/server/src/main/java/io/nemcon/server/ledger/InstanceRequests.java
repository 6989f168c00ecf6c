package io.nemcon.server.ledger;

import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.Ownership;
import io.nemcon.core.ledger.RegistryCopy;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.LedgerNode;
import io.nemcon.server.registry.InstanceDetails;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Answers the requests of operators about service instances, at the leader. Thread-safe. */
final class InstanceRequests {
    private final LedgerNode node;
    private final Map<Source, ForeignRegistry> registries = new ConcurrentHashMap<>();

    InstanceRequests(LedgerNode node) {
        this.node = node;
    }

    void add(Source source, ForeignRegistry registry) {
        registries.put(source, registry);
    }

    CompletableFuture<List<InstanceDetails>> describe(List<InstanceKey> keys) {
        return node.lookAsLeader(ledger -> describe(ledger, keys)).thenCompose(Function.identity());
    }

    private CompletableFuture<List<InstanceDetails>> describe(Ledger ledger, List<InstanceKey> keys) {
        List<InstanceDetails> own = new ArrayList<>();
        Map<ForeignRegistry, List<RegistryCopy.Row>> foreign = new LinkedHashMap<>();
        for (RegistryCopy.Row row : RegistryCopy.of(ledger, keys)) {
            ForeignRegistry registry = registryOf(row);
            if (registry == null) {
                String credential =
                        new Ownership(ledger).credentialOf(row.registered().session());
                own.add(InstanceDetails.of(row.registered(), credential == null ? "" : credential, "", ""));
            } else {
                foreign.computeIfAbsent(registry, first -> new ArrayList<>()).add(row);
            }
        }
        CompletableFuture<List<InstanceDetails>> all = CompletableFuture.completedFuture(own);
        for (var part : foreign.entrySet()) {
            all = all.thenCompose(before -> part.getKey()
                    .describe(part.getValue())
                    .thenApply(more ->
                            Stream.concat(before.stream(), more.stream()).toList()));
        }
        return all;
    }

    /** The ledger comes last, because the mirror would otherwise put the instance back in between. */
    CompletableFuture<Result> remove(Command command, GroupChannel channel) {
        if (!(command instanceof Command.FromOperator asked
                && asked.body() instanceof OperatorCommand.RemoveInstance removal)) {
            throw new IllegalArgumentException(command.name() + " is not the removal of an instance");
        }
        if (node.ledgerVersion() < LedgerVersions.WITH_LARGE_SITES) {
            return channel.propose(command); // its refusal names the nodes to upgrade
        }
        return node.lookAsLeader(ledger -> RegistryCopy.of(ledger, List.of(removal.instance())))
                .thenCompose(rows -> withdraw(rows, removal))
                .thenCompose(withdrawn -> channel.propose(command));
    }

    private CompletableFuture<Void> withdraw(List<RegistryCopy.Row> found, OperatorCommand.RemoveInstance removal) {
        boolean same = !found.isEmpty() && found.get(0).registered().registeredMs() == removal.registeredMs();
        ForeignRegistry registry = same ? registryOf(found.get(0)) : null;
        return registry == null ? CompletableFuture.completedFuture(null) : registry.withdraw(removal.instance());
    }

    private @Nullable ForeignRegistry registryOf(RegistryCopy.Row row) {
        Source source = row.source();
        return source == null ? null : registries.get(source);
    }
}

package io.nemcon.protocols.registry;

import io.nemcon.core.ledger.RegistryCopy;
import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import java.util.List;

/**
 * An instance as a port lists it.
 *
 * @param usable whether Nemcon's own client would choose it. That takes suspect instances, and those of unknown health,
 *     only if the service has no healthy one
 */
public record Listed(RegistryCopy.Row row, boolean usable) {
    static List<Listed> of(List<RegistryCopy.Row> rowsOfService) {
        boolean anyUp = rowsOfService.stream().anyMatch(row -> row.registered().isUp());
        return rowsOfService.stream()
                .map(row -> new Listed(
                        row,
                        anyUp
                                ? row.registered().isUp()
                                : mayWork(row.registered().instance())))
                .toList();
    }

    private static boolean mayWork(Instance instance) {
        return instance.health() == Health.UP || instance.health() == Health.UNKNOWN;
    }

    public Instance instance() {
        return row.registered().instance();
    }

    public boolean isFrom(Source source) {
        return row.source() == source;
    }
}

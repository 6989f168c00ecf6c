package io.nemcon.cli.group;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.RegisteredInstance;

/**
 * A service with a page of its instances.
 *
 * @param index the ledger index that they are from
 */
public record ServiceView(ServiceName service, long index, Page<RegisteredInstance> instances) {

    public Record json() {
        return instances.json();
    }
}

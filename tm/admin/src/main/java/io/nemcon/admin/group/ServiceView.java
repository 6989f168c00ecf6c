package io.nemcon.admin.group;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.server.registry.InstanceDetails;
import java.util.Map;

/**
 * A service with a page of its instances.
 *
 * @param index the ledger index that they are from
 */
public record ServiceView(
        ServiceName service,
        long index,
        Page<RegisteredInstance> instances,
        Map<InstanceKey, InstanceDetails> details) {

    public ServiceJson.Instance describe(RegisteredInstance row) {
        return ServiceJson.Instance.of(row, details);
    }

    public Record json() {
        return instances.json();
    }
}

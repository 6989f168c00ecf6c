package io.nemcon.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.RegisteredInstance;
import java.io.IOException;

/**
 * A service with a page of its instances.
 *
 * @param index the ledger index that they are from
 */
public record ServiceView(ServiceName service, long index, Page<RegisteredInstance> instances) {

    public void fields(JsonGenerator json) throws IOException {
        json.writeStringField("service", service.value());
        json.writeNumberField("index", index);
        instances.fields(json);
    }
}

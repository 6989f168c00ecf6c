package io.nemcon.spring.boot.cloud;

import java.util.ArrayList;
import java.util.List;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** Finds instances in the client's local copy of the registry. Only the first lookup of a service waits. Thread-safe. */
record NemconDiscoveryClient(WatchedServices services, ServiceNames names) implements DiscoveryClient {

    /** Comes after instances that are listed in the application's properties, and after other registries. */
    static final int ORDER = DEFAULT_ORDER + 1;

    @Override
    public String description() {
        return "Nemcon Discovery Client";
    }

    @Override
    public List<ServiceInstance> getInstances(String serviceId) {
        WatchedService service = services.get(serviceId);
        return new ArrayList<>(service == null ? List.of() : service.instances());
    }

    @Override
    public List<String> getServices() {
        return new ArrayList<>(names.get());
    }

    @Override
    public int getOrder() {
        return ORDER;
    }
}

package io.nemcon.likelocal;

import io.nemcon.fixtures.process.FreePorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Where the instances of the services listen. Immutable. */
record Addresses(Map<String, List<Ports>> byService, Map<String, Integer> proxies) {

    static final List<String> SERVICES = List.of("orders", "stock", "billing");

    /** The ports of one instance. */
    record Ports(int http, int grpc, int dubbo, int triple) {

        static Ports free() throws IOException {
            return new Ports(FreePorts.port(), FreePorts.port(), FreePorts.port(), FreePorts.port());
        }
    }

    static Addresses forTwoInstancesEach() throws IOException {
        Map<String, List<Ports>> instances = new HashMap<>();
        Map<String, Integer> proxies = new HashMap<>();
        for (String service : SERVICES) {
            instances.put(service, List.of(Ports.free(), Ports.free()));
            proxies.put(service, FreePorts.port());
        }
        return new Addresses(instances, proxies);
    }

    List<Ports> of(String service, int instances) {
        return byService.get(service).subList(0, instances);
    }

    /**
     * Returns the settings by which Spring Cloud finds {@code stock1} with one instance, and {@code stock2} with two.
     */
    List<String> discoveryProperties() {
        List<String> properties = new ArrayList<>();
        for (String service : SERVICES) {
            for (int count = 1; count <= 2; count++) {
                for (int i = 0; i < count; i++) {
                    properties.add("spring.cloud.discovery.client.simple.instances." + service + count + "[" + i
                            + "].uri=http://127.0.0.1:"
                            + of(service, count).get(i).http());
                }
            }
        }
        return properties;
    }
}

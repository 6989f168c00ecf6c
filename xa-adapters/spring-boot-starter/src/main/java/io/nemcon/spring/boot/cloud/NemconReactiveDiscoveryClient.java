package io.nemcon.spring.boot.cloud;

import java.util.List;
import java.util.function.Supplier;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.ReactiveDiscoveryClient;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Like {@link NemconDiscoveryClient}, but never waits for the group on the subscriber's thread. Thread-safe. */
record NemconReactiveDiscoveryClient(WatchedServices services, ServiceNames names) implements ReactiveDiscoveryClient {

    @Override
    public String description() {
        return "Nemcon Reactive Discovery Client";
    }

    @Override
    public Flux<ServiceInstance> getInstances(String serviceId) {
        return Flux.defer(() -> {
            WatchedService service = services.get(serviceId);
            if (service == null) {
                return Flux.empty();
            }
            return service.isLoaded() ? Flux.fromIterable(service.instances()) : onWorkerThread(service::instances);
        });
    }

    @Override
    public Flux<String> getServices() {
        return onWorkerThread(names::get);
    }

    private static <T> Flux<T> onWorkerThread(Supplier<List<T>> blocking) {
        return Flux.defer(() -> Flux.fromIterable(blocking.get())).subscribeOn(Schedulers.boundedElastic());
    }

    @Override
    public int getOrder() {
        return NemconDiscoveryClient.ORDER;
    }
}

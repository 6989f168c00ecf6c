package io.nemcon.benchmarks.coordination;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.registry.OwnInstance;
import io.nemcon.client.registry.Registration;
import io.nemcon.client.registry.ServiceListener;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.Removal;
import io.nemcon.node.ReadLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;

/** Nemcon's registry, as an application has it. */
final class NemconRegistry implements RegistrySession {

    private final Nemcon nemcon;
    private final Map<BenchInstance, OwnInstance> registered = new ConcurrentHashMap<>();

    NemconRegistry(String endpoints, Duration ttl) {
        this.nemcon = Nemcon.open(NemconConfig.group(endpoints).name("bench").sessionTtl(ttl));
    }

    @Override
    public void register(BenchInstance instance) {
        Registration registration = Registration.of(instance.service(), instance.address())
                .zone(instance.zone())
                .weight(instance.weight());
        registered.put(instance, nemcon.registry().register(registration));
    }

    @Override
    public void deregister(BenchInstance instance) {
        OwnInstance own = registered.remove(instance);
        if (own != null) {
            own.close();
        }
    }

    @Override
    public void watch(String service, Consumer<BenchInstance> appeared) throws InterruptedException {
        CountDownLatch inPlace = new CountDownLatch(1);
        nemcon.registry().watch(service, new ServiceListener() {
            @Override
            public void state(List<RegisteredInstance> instances) {
                instances.forEach(this::changed);
                inPlace.countDown();
            }

            @Override
            public void changed(RegisteredInstance instance) {
                appeared.accept(instance(service, instance));
            }

            @Override
            public void removed(InstanceKey instance, Removal reason) {}
        });
        inPlace.await();
    }

    private static BenchInstance instance(String service, RegisteredInstance found) {
        return new BenchInstance(
                service,
                found.instance().address(),
                found.instance().zone(),
                found.instance().weight());
    }

    @Override
    public List<BenchInstance> read(String service) {
        return nemcon.registry().instances(service, ReadLevel.any()).stream()
                .map(found -> instance(service, found))
                .toList();
    }

    @Override
    public void close() {
        nemcon.close();
    }
}

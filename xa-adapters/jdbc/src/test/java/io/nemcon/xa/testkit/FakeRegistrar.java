package io.nemcon.xa.testkit;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.RecoveryRegistrar;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Collects the resources that data sources register for recovery, without running a recovery agent. */
public final class FakeRegistrar implements RecoveryRegistrar {

    public volatile boolean embeddedLedger;

    private final Map<ResourceName, RecoverableResource> resources = new ConcurrentHashMap<>();

    @Override
    public boolean hasEmbeddedLedger() {
        return embeddedLedger;
    }

    @Override
    public void register(RecoverableResource resource) {
        if (resources.putIfAbsent(resource.name(), resource) != null) {
            throw new IllegalStateException("resource '" + resource.name() + "' is registered already");
        }
    }

    @Override
    public void unregister(ResourceName name) {
        RecoverableResource gone = resources.remove(name);
        if (gone != null) {
            gone.close();
        }
    }

    public RecoverableResource resource(String name) {
        return resources.get(new ResourceName(name));
    }

    public boolean isEmpty() {
        return resources.isEmpty();
    }
}

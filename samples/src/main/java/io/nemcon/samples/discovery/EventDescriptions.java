package io.nemcon.samples.discovery;

import io.nemcon.client.registry.ServiceListener;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.Removal;
import java.util.List;
import java.util.function.Consumer;

/** Describes the events of a watch in words. */
record EventDescriptions(Consumer<String> words) implements ServiceListener {

    @Override
    public void state(List<RegisteredInstance> instances) {
        words.accept("there are " + instances.size() + " instances");
        instances.forEach(this::changed);
    }

    @Override
    public void changed(RegisteredInstance instance) {
        words.accept(instance.key().id() + " is " + instance.instance().health());
    }

    @Override
    public void removed(InstanceKey instance, Removal reason) {
        words.accept(instance.id() + " is gone: " + reason);
    }
}

package io.nemcon.client.registry;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.RegistryAnswer;
import io.nemcon.core.protocol.RegistryQuery;
import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches lists of instances, so that nodes need not send them again. A cached list is never taken for current: a node
 * confirms it each time. Lists are dropped when memory runs short. Thread-safe.
 */
final class KnownInstances {

    private static final int SERVICES_MAX = 500;

    /** Shortest list that is cached. A shorter one is sent as fast as the confirmation. */
    private static final int WORTH_KEEPING = 50;

    /** In the order of their use. Guarded by this. */
    private final SequencedMap<ServiceName, SoftReference<RegistryAnswer.Instances>> answers =
            new LinkedHashMap<>(16, 0.75f, true);

    synchronized RegistryAnswer.@Nullable Instances of(ServiceName service) {
        SoftReference<RegistryAnswer.Instances> kept = answers.get(service);
        return kept == null ? null : kept.get();
    }

    /** Caches the answer, if it has all instances of the service and is long enough. */
    synchronized void learn(ServiceName service, RegistryAnswer.Instances answer) {
        if (!answer.more() && answer.instances().size() >= WORTH_KEEPING) {
            answers.put(service, new SoftReference<>(answer));
            if (answers.size() > SERVICES_MAX) {
                answers.pollFirstEntry();
            }
        } else {
            answers.remove(service);
        }
    }

    /** The query for the first page; if a list is cached, whether that is still current. */
    static RegistryQuery question(ServiceName service, RegistryAnswer.@Nullable Instances known) {
        return known == null
                ? new RegistryQuery.Instances(service, "", RegistryQuery.Instances.ROWS_MAX)
                : new RegistryQuery.InstancesAgain(service, known.incarnation(), known.index());
    }
}

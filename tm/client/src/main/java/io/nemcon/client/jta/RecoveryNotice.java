package io.nemcon.client.jta;

import io.nemcon.client.session.Sessions;
import io.nemcon.core.id.ResourceName;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.transaction.xa.XAResource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns, once for each resource, if an XAResource is enlisted that no agent of this process recovers. Libraries enlist
 * resources that the application's authors never thought of, and nobody would notice before a crash. Thread-safe.
 */
final class RecoveryNotice {

    /** Delay of the check. An agent that is just being registered has told the group by then. */
    private static final long LOOK_AFTER_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private static final int RESOURCES_MAX = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(RecoveryNotice.class);

    private final Sessions sessions;
    private final Workers workers;
    private final Set<ResourceName> looked = ConcurrentHashMap.newKeySet();

    RecoveryNotice(Sessions sessions, Workers workers) {
        this.sessions = sessions;
        this.workers = workers;
    }

    /** A branch that can be prepared was enlisted: checks its resource, soon. */
    void enlisted(ResourceName name, XAResource resource) {
        if (looked.contains(name) || looked.size() >= RESOURCES_MAX || !looked.add(name)) {
            return;
        }
        String type = resource.getClass().getName();
        workers.later(() -> look(name, type), LOOK_AFTER_NANOS);
    }

    private void look(ResourceName name, String type) {
        if (!sessions.isAgentOf(name)) {
            LOG.warn(
                    "resource {} ({}) has no agent in this process to recover it: if the process dies during a commit,"
                            + " the resource's branch stays in doubt, and keeps its locks or messages, until an"
                            + " operator finishes it manually. Unless another process recovers it, register it at"
                            + " startup: ParticipantAgent.of(nemcon).register(new XaRecoverableResource(\"{}\","
                            + " sessions)), where 'sessions' opens a dedicated connection for the agent",
                    name,
                    type,
                    name);
        }
    }
}

package io.nemcon.admin.group;

import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.ResourceRow;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Query;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks for single things. */
public final class Lookups {

    private Lookups() {}

    /** Returns an incident, open or closed. Fails if there is none. */
    public static IncidentInfo incident(GroupClient client, long id) throws AskFailedException, InterruptedException {
        List<IncidentInfo> found =
                client.query(new Query.Incident(id), Answer.Incidents.class).incidents();
        if (found.isEmpty()) {
            throw AskFailedException.missing("there is no incident " + id
                    + ", or it is no longer kept: 'nemcon incident list' shows the open" + " ones");
        }
        return found.get(0);
    }

    /** Returns a resource, and what its agents say of it, and said in the last hour. Fails if there is none. */
    public static ResourceView resourceView(GroupClient client, ResourceName name)
            throws AskFailedException, InterruptedException {
        ResourceView now =
                ResourceView.of(client, List.of(resource(client, name))).get(0);
        return now.with(client.history(name));
    }

    /** Returns a resource. Fails if there is none. */
    public static ResourceRow resource(GroupClient client, ResourceName name)
            throws AskFailedException, InterruptedException {
        List<ResourceRow> found =
                client.query(new Query.Resource(name), Answer.Resources.class).resources();
        if (found.isEmpty()) {
            throw AskFailedException.missing("there is no resource " + name
                    + ": no agent registered it, or it was removed. 'nemcon resource list' shows all resources");
        }
        return found.get(0);
    }

    /** Returns a lock. Fails if nobody holds it or waits for it. */
    public static LockInfo lock(GroupClient client, LockName name) throws AskFailedException, InterruptedException {
        LockInfo found = findLock(client, name);
        if (found == null) {
            throw AskFailedException.missing("nobody holds lock " + name + ", and nobody waits for it");
        }
        return found;
    }

    /** Returns a lock; null if nobody holds it or waits for it. */
    static @Nullable LockInfo findLock(GroupClient client, LockName name)
            throws AskFailedException, InterruptedException {
        return client.query(new LockQuery.Locks(name.value(), "", 1), LockAnswer.Locks.class).locks().stream()
                .filter(found -> found.lock().equals(name)) // the query is by prefix, and the shortest name comes first
                .findFirst()
                .orElse(null);
    }
}

package io.nemcon.client.registry;

import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.node.GroupException;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.watch.Watch;
import java.util.List;

/**
 * Registers services of this process, and finds those of others. Thread-safe.
 *
 * <p>A group has up to 200,000 instances, of these 20,000 of one service and 10,000 of one session. A node has up to
 * 100,000 watches, 1,000 of one connection.
 *
 * <pre>{@code
 * OwnInstance own = nemcon.registry().register(Registration.of("orders", "10.0.0.7:8080"));
 * ...
 * String address = nemcon.registry().choose("stock").instance().address();
 * }</pre>
 */
public interface Registry {

    /**
     * Registers an instance. It is in the group's log when this returns; blocks up to the request timeout. If this
     * process's session ends, for instance after a long pause, the instance is registered again under the next one.
     *
     * @throws GroupException if the group refuses it (a limit, or another process uses the id), or does not answer in
     *     time. Then nothing of it is left
     */
    OwnInstance register(Registration registration);

    /**
     * Returns all instances of a service by id, whatever their health. A linearizable read; blocks up to the request
     * timeout.
     *
     * @throws GroupException if the group does not answer
     */
    default List<RegisteredInstance> instances(String service) {
        return instances(service, ReadLevel.linearizable());
    }

    /**
     * Like {@link #instances(String)}, as current as the level asks for. Below linearizable, the node that this client
     * reads from answers alone, such as an observer nearby.
     *
     * @throws GroupException if no node can answer at this level
     */
    List<RegisteredInstance> instances(String service, ReadLevel level);

    /**
     * Returns the names of all services that have an instance, whatever its health, in ascending order. Blocks up to the
     * request timeout for every 1,000 names.
     *
     * @throws GroupException if no node can answer at this level
     */
    default List<String> services(ReadLevel level) {
        throw new UnsupportedOperationException(getClass().getName() + " does not list services");
    }

    /**
     * Tells the listener the instances of a service, then each change, until the watch is closed.
     *
     * @throws IllegalStateException if this client has 1,000 watches already
     */
    Watch watch(String service, ServiceListener listener);

    /** Like {@link #watch}, for all services whose names begin with this prefix; for every service if it is empty. */
    Watch watchAll(String prefix, ServiceListener listener);

    /**
     * Returns an instance to send work to, see {@link ServiceDirectory#choose}. The first call for a service begins to
     * watch it, and waits for its instances; later calls send nothing.
     *
     * @throws NoInstanceException if no instance can be given work
     * @throws GroupException if no node tells the instances within the request timeout
     * @throws IllegalStateException if this would be the 501st service; use {@link #directory} then
     */
    RegisteredInstance choose(String service);

    /**
     * Returns a directory of one service. It watches the service until it is closed.
     *
     * @param zone instances of this zone are preferred; empty for none
     */
    ServiceDirectory directory(String service, String zone);
}

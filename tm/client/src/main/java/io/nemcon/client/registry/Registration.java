package io.nemcon.client.registry;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Describes an instance to be registered. Immutable: each method returns a changed copy.
 *
 * <p>An address has up to 300 characters, an id 200, a zone 100. The weight is up to 10,000, a ttl from a second to a
 * day. There are up to 32 tags of 100 characters, and 64 entries of metadata with 4,096 characters in all.
 *
 * <pre>{@code
 * Registration.of("orders", "10.0.0.7:8080").zone("eu-1").weight(200).metadata(Map.of("version", "7"))
 * }</pre>
 */
public final class Registration {

    /** Characters that an id keeps of an address that is too long. A hash of the address follows. */
    private static final int ID_START = 180;

    /** Default of {@link #weight}. */
    public static final int WEIGHT = 100;

    private final Instance instance;

    private Registration(Instance instance) {
        this.instance = instance;
    }

    /**
     * Describes an instance that is up and lives as long as this process's session. Its id is its address, so a process
     * that is started again at the same address takes its old place at once. From an address of more than 200
     * characters the id is its beginning and a hash.
     *
     * @param address a URI or {@code host:port}, as the service's clients understand it
     */
    public static Registration of(String service, String address) {
        InstanceKey key = new InstanceKey(new ServiceName(service), idOf(address));
        return new Registration(
                new Instance(key, address, WEIGHT, "", List.of(), Map.of(), Health.UP, Life.SESSION, 0));
    }

    private static String idOf(String address) {
        return address.length() <= InstanceKey.ID_LENGTH_MAX
                ? address
                : address.substring(0, address.offsetByCodePoints(0, address.codePointCount(0, ID_START)))
                        + '#'
                        + Integer.toHexString(address.hashCode());
    }

    Instance instance() {
        return instance;
    }

    /** Sets what tells it apart from the service's other instances. Default: the address. */
    public Registration id(String id) {
        return with(new InstanceKey(instance.key().service(), id), instance.life(), instance.ttlMs());
    }

    /**
     * Sets its share of the work, relative to other instances. With 0 it gets none while others have a weight. Default:
     * {@link #WEIGHT}.
     */
    public Registration weight(int weight) {
        return with(weight, instance.zone(), instance.tags(), instance.metadata());
    }

    /** Sets where it runs. Clients of the same zone are sent to it first. Default: none. */
    public Registration zone(String zone) {
        return with(instance.weight(), zone, instance.tags(), instance.metadata());
    }

    /** Sets tags, for the service's clients to read. Default: none. */
    public Registration tags(String... tags) {
        return with(instance.weight(), instance.zone(), List.of(tags), instance.metadata());
    }

    /** Sets metadata, for the service's clients to read. Default: none. */
    public Registration metadata(Map<String, String> metadata) {
        return with(instance.weight(), instance.zone(), instance.tags(), metadata);
    }

    private Registration with(int weight, String zone, List<String> tags, Map<String, String> metadata) {
        return new Registration(new Instance(
                instance.key(),
                instance.address(),
                weight,
                zone,
                tags,
                metadata,
                instance.health(),
                instance.life(),
                instance.ttlMs()));
    }

    /** Sets the health that it is registered with. Default: {@link Health#UP}. */
    public Registration health(Health health) {
        return new Registration(instance.withHealth(health));
    }

    /**
     * Keeps the instance for this long after the process was last heard of, even if its session ends. For a process
     * that registers instances of others.
     */
    public Registration ttl(Duration ttl) {
        return with(instance.key(), Life.TTL, (int) ttl.toMillis());
    }

    /** Keeps the instance until somebody deregisters it. */
    public Registration persistent() {
        return with(instance.key(), Life.PERSISTENT, 0);
    }

    private Registration with(InstanceKey key, Life life, int ttlMs) {
        return new Registration(new Instance(
                key,
                instance.address(),
                instance.weight(),
                instance.zone(),
                instance.tags(),
                instance.metadata(),
                instance.health(),
                life,
                ttlMs));
    }

    @Override
    public String toString() {
        return instance.toString();
    }
}

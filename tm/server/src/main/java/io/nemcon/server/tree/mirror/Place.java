package io.nemcon.server.tree.mirror;

import io.nemcon.core.protocol.InstanceKey;

/** The place of an instance's node in the tree: {@code /services/SERVICE/ID}. */
record Place(String service, String id) {

    /** The default of both Dubbo and Spring Cloud Zookeeper. */
    static final String ROOT = "/services";

    /** Begins the names of Dubbo's applications in the registry, so that no HTTP call reaches a Dubbo port. */
    static final String DUBBO_PREFIX = "dubbo:";

    /** Returns the only place from which an instance with this key can be mirrored. */
    static Place of(InstanceKey key) {
        String name = key.service().value();
        return new Place(name.startsWith(DUBBO_PREFIX) ? name.substring(DUBBO_PREFIX.length()) : name, key.id());
    }

    String path() {
        return ROOT + "/" + service + "/" + id;
    }
}

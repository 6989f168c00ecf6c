package io.nemcon.benchmarks.coordination;

/** The part of the product that is compared with others. */
public enum Subject {
    LOCKS("locks"),
    REGISTRY("instances"),

    /** ZooKeeper's protocol, which etcd does not speak. */
    ZOOKEEPER("nodes");

    private final String held;

    Subject(String held) {
        this.held = held;
    }

    /** For people: what is held of it. */
    public String held() {
        return held;
    }
}

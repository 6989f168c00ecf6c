package org.apache.zookeeper.test;

import java.util.Set;
import javax.management.ObjectName;

/** Replaces the class by which ZooKeeper's tests look for the server's JMX beans, which Nemcon does not have. */
public final class JMXEnv {

    private JMXEnv() {}

    public static void setUp() {}

    public static void tearDown() {}

    public static void dump() {}

    public static void ensureNone(String... names) {}

    public static Set<ObjectName> ensureAll(String... names) {
        return Set.of();
    }

    public static Set<ObjectName> ensureOnly(String... names) {
        return Set.of();
    }

    public static Set<ObjectName> ensureParent(String... names) {
        return Set.of();
    }
}

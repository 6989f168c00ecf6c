/** A node of a group, to run it inside another program. */
module io.nemcon.server {
    requires static org.jspecify;
    requires transitive io.nemcon.core;
    requires transitive io.nemcon.node;
    requires transitive io.nemcon.wire;
    requires org.slf4j;

    // The JRaft inside needs these, and the protobuf that it needs.
    requires com.lmax.disruptor;
    requires java.logging;
    requires java.management;
    requires jdk.management;
    requires jdk.unsupported;
    requires org.apache.commons.io;
    requires org.apache.commons.lang3;
    requires org.jctools.core;
    requires static rocksdbjni; // with nemcon-log-takeover

    exports io.nemcon.server;
    exports io.nemcon.server.config;

    // For nodes that are upgraded from a release with RocksDB.
    exports io.nemcon.server.raft.disk to
            io.nemcon.takeover;
    exports com.alipay.sofa.jraft.entity to
            io.nemcon.takeover;
    exports com.alipay.sofa.jraft.entity.codec to
            io.nemcon.takeover;
    exports com.alipay.sofa.jraft.entity.codec.v2 to
            io.nemcon.takeover;

    uses io.nemcon.server.raft.disk.EarlierLog;
}

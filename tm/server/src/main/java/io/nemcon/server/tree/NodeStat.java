package io.nemcon.server.tree;

/** The metadata of a node, with the names and meanings of ZooKeeper's {@code Stat}. */
public record NodeStat(
        long czxid,
        long mzxid,
        long ctime,
        long mtime,
        int version,
        int cversion,
        int aversion,
        long ephemeralOwner,
        int dataLength,
        int numChildren,
        long pzxid) {}

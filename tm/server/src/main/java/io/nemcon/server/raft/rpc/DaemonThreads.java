package io.nemcon.server.raft.rpc;

import java.util.concurrent.ThreadFactory;

/** Makes threads that do not keep the process alive, called {@code name-1}, {@code name-2}. */
public final class DaemonThreads {

    private DaemonThreads() {}

    public static ThreadFactory named(String name) {
        return Thread.ofPlatform().daemon().name(name + "-", 1).factory();
    }
}

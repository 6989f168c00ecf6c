package io.nemcon.node;

import io.nemcon.node.host.Host;
import io.nemcon.node.internal.ForwardingLog;
import io.nemcon.node.log.ReplicatedLog;

/** Wraps a log, to keep exceptions of callers' actions off its apply thread. */
record GuardedLog(ReplicatedLog log, Asked asked) implements ForwardingLog {

    GuardedLog(Host host, ReplicatedLog log) {
        this(log, new Asked(host));
    }

    /** The crash tests stop a node here, and in {@link #confirmed}. */
    @Override
    public void propose(byte[] entry, long expectedTerm, ProposeCallback callback) {
        log.propose(entry, expectedTerm, callback);
    }

    @Override
    public void readIndex(ReadCallback callback) {
        log.readIndex(new ReadCallback() {
            @Override
            public void ready() {
                confirmed(callback);
            }

            @Override
            public void failed(String why) {
                callback.failed(why);
            }
        });
    }

    private void confirmed(ReadCallback callback) {
        asked.run(callback::ready);
    }

    @Override
    public boolean execute(Runnable action) {
        return log.execute(() -> asked.run(action));
    }
}

package io.nemcon.benchmarks.flood;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntConsumer;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/** Sessions that always have several requests under way, and send the next one as soon as one is answered. */
final class Flood {

    private static final String SMALL = "/small";
    private static final String LARGE = "/large";
    private static final byte[] SMALL_DATA = new byte[100];
    private static final byte[] LARGE_DATA = new byte[64 * 1024];

    /** Requests under way in each session. Few enough that a turn does not wait long for the end of the last one. */
    private static final int UNDER_WAY = 64;

    /** One request in so many is for the large node. */
    private static final int LARGE_EVERY = 16;

    private static final int STOP_SECONDS_MAX = 60;

    enum Kind {
        NONE,
        READS,
        WRITES
    }

    private final Kind kind;
    private final Semaphore ended = new Semaphore(0);
    private final LongAdder answered = new LongAdder();
    private int chains;
    private volatile boolean over;
    private volatile Code failure = Code.OK;

    private Flood(Kind kind) {
        this.kind = kind;
    }

    static void createNodes(CuratorFramework client) throws Exception {
        client.create().forPath(SMALL, SMALL_DATA);
        client.create().forPath(LARGE, LARGE_DATA);
    }

    static Flood start(Kind kind, List<ZooKeeper> sessions) {
        Flood flood = new Flood(kind);
        for (ZooKeeper session : kind == Kind.NONE ? List.<ZooKeeper>of() : sessions) {
            for (int i = 0; i < UNDER_WAY; i++) {
                flood.chains++;
                flood.send(session, i % LARGE_EVERY == 0);
            }
        }
        return flood;
    }

    private void send(ZooKeeper session, boolean large) {
        String path = large ? LARGE : SMALL;
        IntConsumer then = code -> onAnswer(session, large, Code.get(code));
        if (kind == Kind.READS) {
            session.getData(path, false, (code, same, context, data, stat) -> then.accept(code), null);
        } else {
            session.setData(
                    path, large ? LARGE_DATA : SMALL_DATA, -1, (code, same, context, stat) -> then.accept(code), null);
        }
    }

    private void onAnswer(ZooKeeper session, boolean large, Code code) {
        if (code != Code.OK) {
            failure = code;
            ended.release();
        } else if (over) {
            ended.release();
        } else {
            answered.increment();
            send(session, large);
        }
    }

    /** Waits for the requests under way, and returns how many were answered before this call. */
    long stop() throws IOException, InterruptedException {
        over = true;
        if (!ended.tryAcquire(chains, STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
            throw new IOException("the flood's last requests have no answer after " + STOP_SECONDS_MAX + " s");
        }
        if (failure != Code.OK) {
            throw new IOException("a request of the flood failed with " + failure + ": run nothing else meanwhile");
        }
        return answered.sum();
    }
}

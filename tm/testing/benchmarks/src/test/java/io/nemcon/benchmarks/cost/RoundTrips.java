package io.nemcon.benchmarks.cost;

import io.nemcon.fixtures.proxy.FaultProxy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A port before a PostgreSQL server's own, which counts how often somebody speaks after the server has: however many
 * packets a question is, it is one round trip. Also counts the statements that the server has to parse. Thread-safe.
 */
final class RoundTrips implements AutoCloseable {

    private final FaultProxy proxy;
    private final AtomicLong count = new AtomicLong();
    private final AtomicLong parsed = new AtomicLong();

    private RoundTrips(FaultProxy proxy) {
        this.proxy = proxy;
        proxy.observe(this::newCounter);
    }

    static RoundTrips before(int target) throws IOException {
        return new RoundTrips(FaultProxy.start(target));
    }

    int port() {
        return proxy.port();
    }

    long count() {
        return count.get();
    }

    /** Statements that came as text. Those that the server has parsed before come by a name. */
    long parsed() {
        return parsed.get();
    }

    /**
     * Looks at messages, of which each has a letter and the length of the rest. Only what a connection begins with has
     * no letter. Goes no further where a message began in an earlier packet.
     */
    private static int textsIn(byte[] sent, int length) {
        int texts = 0;
        int at = 0;
        while (at + 5 <= length && sent[at] != 0) {
            int size = ByteBuffer.wrap(sent, at + 1, Integer.BYTES).getInt();
            if (size < Integer.BYTES) {
                return texts;
            }
            int end = at + 1 + size;
            if (sent[at] == 'P') {
                texts++;
            } else if (sent[at] == 'Q') {
                String script = new String(sent, at + 5, Math.min(end, length) - at - 5, StandardCharsets.US_ASCII);
                texts += script.split(";").length;
            }
            at = end;
        }
        return texts;
    }

    private FaultProxy.Observer newCounter() {
        AtomicBoolean answered = new AtomicBoolean(true);
        return (toClient, data) -> {
            boolean followsAnswer = answered.getAndSet(toClient);
            if (!toClient) {
                count.addAndGet(followsAnswer ? 1 : 0);
                parsed.addAndGet(textsIn(data, data.length));
            }
        };
    }

    @Override
    public void close() throws IOException {
        proxy.close();
    }
}

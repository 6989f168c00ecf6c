package io.nemcon.client.group;

import io.nemcon.core.text.Durations;
import io.nemcon.node.ReadAnswer;
import io.nemcon.node.ReadCodec;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.host.Host;
import io.nemcon.wire.WireException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Sends reads to the node that this client reads from. An answer that is older than allowed when it arrives is not
 * used: the node may have paused after it looked how old its state was, and the way here takes time.
 */
record ToReader(Host host, Readers readers, ReadLevel level) implements Route<ReadAnswer> {

    private static final int HASTE = 4;
    private static final int DOUBLINGS_MAX = 4;

    @Override
    public @Nullable NodeConnection choose(@Nullable NodeConnection avoid) {
        return readers.choose(avoid);
    }

    /**
     * Short at first, for other nodes can answer too. Longer with each attempt, in case the query itself takes long.
     */
    @Override
    public Duration timeout(Duration attemptTimeout, int attempts) {
        return attemptTimeout.dividedBy(HASTE).multipliedBy(1L << Math.min(attempts, DOUBLINGS_MAX));
    }

    @Override
    public ReadAnswer read(NodeConnection line, byte[] answer, long askedNs) throws NoUseException {
        ReadAnswer read = ReadCodec.decodeAnswer(answer, askedNs);
        long ageMs = read.ageMs(host.nanoTime());
        if (level.kind() == ReadLevel.Kind.BOUNDED && ageMs > level.value()) {
            readers.canNot(line);
            throw new NoUseException("its data was " + Durations.exact(ageMs)
                    + " old on arrival, but the read level allows at most " + Durations.exact(level.value()));
        }
        return read;
    }

    @Override
    public boolean failed(NodeConnection line, WireException failure) {
        return readers.canNot(line);
    }
}

package io.nemcon.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.wire.WirePeer;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Copies of the state are sent piece by piece, a few at a time. */
class StateCopiesTest {

    private long nowNs = 5;
    private byte[] state = new byte[2 * StateCopies.PIECE_BYTES + 7];
    private final List<Runnable> looks = new ArrayList<>();
    private final Host host = (Host) Proxy.newProxyInstance(
            Host.class.getClassLoader(),
            new Class<?>[] {Host.class},
            (proxy, method, none) -> method.getName().equals("timer") ? new Looks() : nowNs);
    private final StateCopies copies =
            new StateCopies(host, () -> CompletableFuture.completedFuture(ByteChunks.of(state)));

    /** A timer whose task a test runs itself. */
    private final class Looks implements Host.Timer {

        @Override
        public boolean schedule(Runnable task, long delayNanos) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void repeat(Runnable task, long intervalNanos) {
            looks.add(task);
        }

        @Override
        public void close() {}
    }

    private static WirePeer peer() {
        Object identity = new Object();
        return (WirePeer) Proxy.newProxyInstance(
                WirePeer.class.getClassLoader(),
                new Class<?>[] {WirePeer.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "equals" -> proxy == arguments[0];
                    case "hashCode" -> identity.hashCode();
                    default -> "somebody";
                });
    }

    private BackupPiece next(WirePeer peer, long from) {
        return copies.next(peer, BackupPiece.request(from)).join();
    }

    @Test
    void theWholeStateArrivesAsItWasWhenTheFirstPieceWasAskedFor() {
        new Random(1).nextBytes(state);
        byte[] then = state;
        WirePeer peer = peer();
        ByteWriter all = new ByteWriter();
        BackupPiece piece = next(peer, 0);
        all.writeRaw(piece.bytes());
        state = new byte[3];
        while (all.length() < piece.length()) {
            piece = BackupPiece.fromBytes(next(peer, all.length()).toBytes());
            all.writeRaw(piece.bytes());
        }
        assertThat(all.toByteArray()).isEqualTo(then);
        assertThatThrownBy(() -> next(peer, 1))
                .hasCauseInstanceOf(GroupException.class)
                .hasMessageContaining("start the backup again");
    }

    @Test
    void oneMoreThanTheLimitWaitsUntilAnotherIsDoneOrGoneOrSilent() {
        WirePeer first = peer();
        WirePeer second = peer();
        WirePeer third = peer();
        next(first, 0);
        next(second, 0);
        assertThatThrownBy(() -> next(third, 0)).hasMessageContaining("limit backupsAtOnceMax of 2 reached");
        next(first, 0); // begins anew, in its own place

        copies.closed(first);
        next(third, 0);
        assertThatThrownBy(() -> next(first, 0)).hasMessageContaining("backupsAtOnceMax");

        nowNs += StateCopies.SILENCE_NS;
        next(third, 1);
        looks.forEach(Runnable::run);
        assertThatThrownBy(() -> next(first, 0)).hasMessageContaining("backupsAtOnceMax");
        nowNs++;
        looks.forEach(Runnable::run);
        next(first, 0);
        assertThatThrownBy(() -> next(second, 1)).hasMessageContaining("start the backup again");
        assertThat(next(third, 1).length()).isEqualTo(state.length);
    }
}

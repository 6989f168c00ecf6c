package io.nemcon.server.backup;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import io.nemcon.wire.WirePeer;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends copies of the ledger's state, each to one connection and piece by piece, as its client asks for them. A copy is
 * kept in memory until its last piece is sent, or the client is gone or silent. Thread-safe.
 */
public final class StateCopies {

    private static final Logger LOG = LoggerFactory.getLogger(StateCopies.class);

    static final int PIECE_BYTES = 1024 * 1024;

    /** Copies under way at a time. */
    static final int COPIES_MAX = 2;

    /** A client that asks for nothing for so long has to begin anew. */
    static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(30);

    /** How often it is looked in that time whether the client is silent. */
    private static final int LOOKS = 3;

    private static final class Copy {
        final Host.Timer silence;
        long askedNs;

        @Nullable
        ByteChunks state;

        Copy(Host.Timer silence) {
            this.silence = silence;
        }
    }

    private final Host host;
    private final Supplier<CompletableFuture<ByteChunks>> state;
    private final Map<WirePeer, Copy> copies = new HashMap<>();

    /** @param state returns the state as it is now */
    public StateCopies(Host host, Supplier<CompletableFuture<ByteChunks>> state) {
        this.host = host;
        this.state = state;
    }

    /**
     * Returns the piece that this request asks for. Fails with a {@link GroupException}.
     *
     * @throws io.nemcon.core.codec.MalformedBytesException if the request can't be read
     */
    public CompletableFuture<BackupPiece> next(WirePeer peer, byte[] request) {
        long from = BackupPiece.readRequest(request);
        try {
            return from == 0 ? first(peer) : CompletableFuture.completedFuture(later(peer, from));
        } catch (GroupException notNow) {
            return CompletableFuture.failedFuture(notNow);
        }
    }

    private CompletableFuture<BackupPiece> first(WirePeer peer) {
        Copy copy = begin(peer);
        return state.get()
                .whenComplete((bytes, failure) -> {
                    if (failure != null) {
                        closed(peer);
                    }
                })
                .thenApply(bytes -> {
                    LOG.info("sending a backup of {} bytes to {}", bytes.length(), peer.remote());
                    return first(peer, copy, bytes);
                });
    }

    private synchronized Copy begin(WirePeer peer) {
        long nowNs = host.nanoTime();
        closed(peer);
        if (copies.size() >= COPIES_MAX) {
            throw new GroupException(
                    GroupException.Knowledge.NOT_DONE,
                    "limit backupsAtOnceMax of " + COPIES_MAX
                            + " reached: other backups are being saved from this node");
        }
        Copy copy = new Copy(host.timer("nemcon-backup"));
        copy.askedNs = nowNs;
        copies.put(peer, copy);
        copy.silence.repeat(() -> closeIfSilent(peer), SILENCE_NS / LOOKS);
        return copy;
    }

    private synchronized void closeIfSilent(WirePeer peer) {
        Copy copy = copies.get(peer);
        if (copy != null && copy.state != null && host.nanoTime() - copy.askedNs > SILENCE_NS) {
            closed(peer);
            LOG.info("the backup for {} was cancelled, because that client stopped requesting data", peer.remote());
        }
    }

    private synchronized BackupPiece first(WirePeer peer, Copy copy, ByteChunks bytes) {
        copy.state = bytes;
        copy.askedNs = host.nanoTime();
        return cut(peer, copy, bytes, 0);
    }

    private synchronized BackupPiece later(WirePeer peer, long from) {
        Copy copy = copies.get(peer);
        ByteChunks bytes = copy == null ? null : copy.state;
        if (copy == null || bytes == null || from >= bytes.length()) {
            throw new GroupException(
                    GroupException.Knowledge.REFUSED,
                    "this connection has no backup in progress with data at offset " + from
                            + ": start the backup again");
        }
        copy.askedNs = host.nanoTime();
        return cut(peer, copy, bytes, from);
    }

    private BackupPiece cut(WirePeer peer, Copy copy, ByteChunks bytes, long from) {
        long to = Math.min(bytes.length(), from + PIECE_BYTES);
        if (to == bytes.length() && copies.get(peer) == copy) {
            closed(peer);
        }
        return new BackupPiece(bytes.length(), bytes.slice(from, to - from).toByteArray());
    }

    /** Called when a connection is gone. */
    public synchronized void closed(WirePeer peer) {
        Copy copy = copies.remove(peer);
        if (copy != null) {
            copy.silence.close();
        }
    }
}

package io.nemcon.cli.backup;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.NodeStatusClient;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.NodeStatus;
import io.nemcon.node.Reply;
import io.nemcon.node.log.Role;
import io.nemcon.server.backup.BackupPiece;
import io.nemcon.server.backup.BackupWriter;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a copy of the group's state from one of its nodes, and writes it to a file. Asks a follower first, to spare
 * the leader the work, and another node if one fails, from the beginning.
 */
final class BackupTransfer {

    /** Hears how far it is. */
    interface Progress {
        void reached(long bytes, long of);
    }

    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);
    private static final long PAUSE_MS = 200;

    private final NodeStatusClient nodes;
    private final List<WireEndpoint> known;
    private final Duration timeout;
    private final String release;
    private final Progress progress;

    /**
     * @param client its timeout is how long to look for a node that sends a backup, and how long each answer may take
     * @param release what the file says about who wrote it
     */
    BackupTransfer(GroupClient client, String release, Progress progress) {
        this.nodes = client.nodes();
        this.known = client.endpoints();
        this.timeout = client.timeout();
        this.release = release;
        this.progress = progress;
    }

    /**
     * Saves the state. Returns what is in the file.
     *
     * @throws IOException if the file can't be written
     * @throws AskFailedException if no node sends it
     */
    BackupContents save(Path file, boolean replaces) throws AskFailedException, IOException, InterruptedException {
        long endNs = System.nanoTime() + timeout.toNanos();
        Map<WireEndpoint, Throwable> failures = new LinkedHashMap<>();
        do {
            for (WireEndpoint node : followersFirst()) {
                try (BackupWriter writer = BackupWriter.create(file, replaces)) {
                    fetch(node, writer);
                    return writer.finish(written -> BackupContents.of(file, written));
                } catch (ExecutionException failed) {
                    failures.put(node, reasonOf(failed));
                }
            }
            if (failures.values().stream().allMatch(BackupTransfer::isFinal)) {
                break;
            }
            Thread.sleep(PAUSE_MS);
        } while (System.nanoTime() - endNs < 0);
        boolean refused = failures.values().stream().allMatch(BackupTransfer::isFinal);
        throw new AskFailedException(refused ? ExitCodes.FAILED : ExitCodes.NO_LEADER, describe(failures));
    }

    private void fetch(WireEndpoint node, BackupWriter writer)
            throws ExecutionException, IOException, InterruptedException {
        BackupPiece piece = next(node, 0);
        long length = piece.length();
        writer.begin(System.currentTimeMillis(), node.toString(), release, length);
        writer.write(piece.bytes());
        for (long at = piece.bytes().length; at < length; at += piece.bytes().length) {
            progress.reached(at, length);
            piece = next(node, at);
            writer.write(piece.bytes());
        }
        progress.reached(length, length);
    }

    private BackupPiece next(WireEndpoint node, long from) throws ExecutionException, InterruptedException {
        return nodes.call(node, LedgerProtocol.SERVICE, LedgerProtocol.BACKUP, BackupPiece.request(from), timeout)
                .thenApply(reply -> BackupPiece.fromBytes(Reply.fromBytes(reply).body()))
                .get();
    }

    private List<WireEndpoint> followersFirst() throws InterruptedException {
        Map<WireEndpoint, CompletableFuture<NodeStatus>> asked = new LinkedHashMap<>();
        known.forEach(node -> asked.put(node, nodes.ask(node, STATUS_TIMEOUT)));
        Map<WireEndpoint, Integer> places = new LinkedHashMap<>();
        for (Map.Entry<WireEndpoint, CompletableFuture<NodeStatus>> one : asked.entrySet()) {
            int place;
            try {
                place = one.getValue().get().role() == Role.LEADER ? 1 : 0;
            } catch (ExecutionException silent) {
                place = 2;
            }
            places.put(one.getKey(), place);
        }
        return places.entrySet().stream()
                .sorted(Comparator.comparingInt(Map.Entry::getValue))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns what the node said; if it said nothing, the exception that says why as text. */
    private static Throwable reasonOf(ExecutionException failed) {
        Throwable words = Objects.requireNonNull(failed.getCause());
        for (Throwable cause = words; cause != null; cause = cause.getCause()) {
            if (cause instanceof WireException || cause instanceof MalformedBytesException) {
                return cause;
            }
        }
        return words;
    }

    /** Whether asking this node again is of no use. */
    private static boolean isFinal(Throwable reason) {
        @Nullable WireStatus status = reason instanceof WireException known ? known.status() : null;
        return status == WireStatus.UNKNOWN_METHOD || status == WireStatus.REFUSED;
    }

    private static String describe(Map<WireEndpoint, Throwable> failures) {
        StringBuilder text = new StringBuilder("no node sent a backup");
        failures.forEach((node, reason) -> {
            boolean older = reason instanceof WireException known && known.status() == WireStatus.UNKNOWN_METHOD;
            text.append("; ").append(node).append(": ");
            text.append(
                    older
                            ? "its release can't send backups: upgrade it, or copy its data folder while it is stopped"
                            : String.valueOf(reason.getMessage()));
        });
        return text.toString();
    }
}

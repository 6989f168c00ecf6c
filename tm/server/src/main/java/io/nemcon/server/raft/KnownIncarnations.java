package io.nemcon.server.raft;

import io.nemcon.node.log.LogException;
import io.nemcon.server.raft.rpc.LifeBook;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the lives of the voters that this node has met in a file. Voters that leave the group are forgotten.
 * Thread-safe.
 */
final class KnownIncarnations implements LifeBook {

    private static final Logger LOG = LoggerFactory.getLogger(KnownIncarnations.class);

    private final Path file;
    /** Lives of voters, as they are in the file. */
    private final Map<String, Long> incarnations;
    /** Lives of other nodes, which may become voters. */
    private final Map<String, Long> met = new HashMap<>();

    private volatile Set<WireEndpoint> voters;

    private KnownIncarnations(Path file, Map<String, Long> incarnations, Collection<WireEndpoint> voters) {
        this.file = file;
        this.incarnations = new ConcurrentHashMap<>(incarnations);
        this.voters = Set.copyOf(voters);
    }

    static KnownIncarnations read(Path file, Collection<WireEndpoint> voters) throws LogException {
        if (!Files.exists(file)) {
            return new KnownIncarnations(file, Map.of(), voters);
        }
        try {
            return new KnownIncarnations(
                    file,
                    Files.readAllLines(file).stream()
                            .map(line -> line.split(" ", 2))
                            .collect(
                                    Collectors.toMap(parts -> parts[0], parts -> Long.parseUnsignedLong(parts[1], 16))),
                    voters);
        } catch (IOException | IndexOutOfBoundsException | IllegalArgumentException | IllegalStateException e) {
            throw new LogException(
                    file + " cannot be read (" + e
                            + "): restore it, or delete it if no node of the group lost its disk",
                    e);
        }
    }

    @Override
    public long expected(WireEndpoint peer) {
        return incarnations.getOrDefault(peer.toString(), 0L);
    }

    @Override
    public synchronized boolean learn(WireEndpoint peer, long incarnation) {
        long known = expected(peer);
        if (known != 0) {
            return known == incarnation; // also for a voter that the configuration does not name, because it came later
        }
        if (!voters.contains(peer)) {
            met.put(peer.toString(), incarnation);
            return true;
        }
        incarnations.put(peer.toString(), incarnation);
        if (!write()) {
            incarnations.remove(peer.toString());
            return false;
        }
        return true;
    }

    /** Sets the voters of the group. Waits for the disk if that changes the file. */
    synchronized void onVoters(Collection<WireEndpoint> now) {
        voters = Set.copyOf(now);
        Set<String> names = now.stream().map(WireEndpoint::toString).collect(Collectors.toSet());
        boolean changed = incarnations.keySet().retainAll(names);
        for (String name : names) {
            Long incarnation = met.remove(name);
            changed |= incarnation != null && incarnations.putIfAbsent(name, incarnation) == null;
        }
        if (changed) {
            write();
        }
    }

    private boolean write() {
        String text = new TreeMap<>(incarnations)
                .entrySet().stream()
                        .map(entry -> entry.getKey() + " " + HexFormat.of().toHexDigits(entry.getValue()) + "\n")
                        .collect(Collectors.joining());
        try {
            DurableFile.write(file, text);
            return true;
        } catch (IOException e) {
            LOG.error(
                    "{} could not be written, so nodes that this node has not seen before can't connect yet", file, e);
            return false;
        }
    }
}

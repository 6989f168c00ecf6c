package io.nemcon.server.ledger;

import io.nemcon.node.NodeStatus;
import io.nemcon.node.host.Host;
import io.nemcon.node.recent.CertificateWarning;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The machine of a node, for its status. The disk is looked at beside the node's work, and whoever asks while it hangs
 * gets what was seen last. Thread-safe.
 */
public final class NodeMachine implements AutoCloseable {

    /** A disk that takes longer to answer hangs. */
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private record Disk(long free, long total, long data) {}

    private final Host host;
    private final Path folder;
    private final long startedNs;
    private final Host.Workforce thread;

    // These two are guarded by this object's monitor.
    private CompletableFuture<Disk> look = CompletableFuture.completedFuture(new Disk(0, 0, 0));
    private long lookedNs;

    private volatile Disk seen = new Disk(0, 0, 0);
    private volatile String http = "";
    private volatile Supplier<Set<NodeStatus.Fault>> faults = Set::of;
    private volatile Supplier<List<CertificateWarning>> certificateSource = List::of;
    private volatile List<CertificateWarning> certificatesSeen = List.of();

    /** @param folder the node's data folder */
    public NodeMachine(Host host, Path folder) {
        this.host = host;
        this.folder = folder;
        this.startedNs = host.nanoTime();
        this.thread = host.workforce("nemcon-disk", 1, 1);
    }

    /** Sets the address of the node's HTTP port, such as {@code https://tm1:7660}. */
    public void http(String address) {
        http = address;
    }

    /** Sets the source of the node's faults, which must not block. */
    public void faults(Supplier<Set<NodeStatus.Fault>> source) {
        faults = source;
    }

    /** Sets the source of the warnings about the node's certificates, which may read files. */
    public void certificates(Supplier<List<CertificateWarning>> source) {
        certificateSource = source;
    }

    /** Returns the warnings about the node's certificates. Reads their files if they have changed. */
    public List<CertificateWarning> certificates() {
        return certificateSource.get();
    }

    /** Adds what is known of the machine to a node's status. */
    public CompletableFuture<NodeStatus> addTo(NodeStatus status) {
        return disk().thenApply(disk -> status.on(new NodeStatus.Machine(
                TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - startedNs),
                disk.free,
                disk.total,
                disk.data,
                http,
                faults.get(),
                certificatesSeen)));
    }

    private CompletableFuture<Disk> disk() {
        CompletableFuture<Disk> mine = new CompletableFuture<>();
        synchronized (this) {
            if (!look.isDone()) {
                return host.nanoTime() - lookedNs > TIMEOUT_NS ? CompletableFuture.completedFuture(seen) : look;
            }
            look = mine;
            lookedNs = host.nanoTime();
        }
        if (!thread.execute(() -> lookNow(mine))) {
            mine.complete(seen);
        }
        return mine;
    }

    private void lookNow(CompletableFuture<Disk> answer) {
        try {
            certificatesSeen = certificates();
            FileStore disk = Files.getFileStore(folder);
            seen = new Disk(disk.getUsableSpace(), disk.getTotalSpace(), sizeOf(folder));
        } catch (IOException silent) {
            seen = new Disk(0, 0, 0);
        } finally {
            answer.complete(seen);
        }
    }

    /** Returns the size of the files in a folder. Those that vanish meanwhile don't count. */
    private static long sizeOf(Path folder) throws IOException {
        AtomicLong bytes = new AtomicLong();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes.addAndGet(attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
        return bytes.get();
    }

    @Override
    public void close() {
        thread.close();
    }
}

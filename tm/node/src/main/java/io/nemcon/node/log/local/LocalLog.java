package io.nemcon.node.log.local;

import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.Role;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A log of one node in a folder. The node is its own majority and so always the leader, in a term that is one higher at
 * each opening.
 *
 * <p>One thread, "nemcon-log", does the work that is handed to it. While it rests, a thread that waits for its own
 * entry writes that one itself (see {@link ApplyLoop#awaited}). Callers may be interrupted at any time. Snapshots are
 * written and segments prepared on further threads, which end with their task.
 *
 * <p>An acknowledged entry survives the death of the process and a power cut. Entries that were not acknowledged may
 * survive too, in order and without a gap.
 */
public final class LocalLog implements ReplicatedLog {

    /** Reads are still taken when proposals are refused, and actions when reads are: up to this many times queueMax. */
    private static final int READ_ROOM = 2;

    private static final int ACTION_ROOM = 4;

    /** Size of a segment in memory. Segments are filled with zeros before they are used, which costs heap there. */
    private static final long SEGMENT_BYTES_IN_MEMORY = 2L << 20;

    private final LocalLogConfig config;
    private final LogFiles files;
    private final Inbox inbox = new Inbox();
    private final AtomicBoolean started = new AtomicBoolean();
    private volatile Map<String, Integer> versionsOfOthers = Map.of();
    private volatile @Nullable LogRunner runner;
    private volatile @Nullable Thread thread;

    public LocalLog(LocalLogConfig config) {
        this(config, new FolderFiles(config.folder()));
    }

    /** Whether a log was created in this folder. Opening any other folder would create one. */
    public static boolean existsIn(Path folder) {
        return Files.isRegularFile(folder.resolve(FormatFile.FILE));
    }

    /** Opens the log of an application that may be of an earlier release, so its ledger must keep its version. */
    public static LocalLog ofAnotherProgram(Path folder) {
        LocalLog log = new LocalLog(LocalLogConfig.of(folder));
        log.versionsOfOthers = Map.of("of the application", LedgerVersions.OLDEST_PEER);
        return log;
    }

    /** Creates a log in memory, which ends with this process and leaves nothing behind. */
    public static LocalLog inMemory() {
        LocalLogConfig config = new LocalLogConfig(
                Path.of("memory"),
                SEGMENT_BYTES_IN_MEMORY,
                LocalLogConfig.DEFAULT_RECORD_BYTES_MAX,
                LocalLogConfig.DEFAULT_QUEUE_MAX,
                SEGMENT_BYTES_IN_MEMORY);
        return new LocalLog(config, new MemoryFiles());
    }

    LocalLog(LocalLogConfig config, LogFiles files) {
        this.config = config;
        this.files = files;
    }

    /** Returns when every entry was read back and the log leads, or throws and leaves the folder as it was. */
    @Override
    public void start(LogListener listener) throws LogException {
        if (!started.compareAndSet(false, true)) {
            throw new IllegalStateException(
                    "the log in " + files.folder() + " was already started or closed: create a new LocalLog");
        }
        LogRunner run = new LogRunner(files, config, inbox, listener);
        Thread work = new LogThread("nemcon-log", run);
        runner = run;
        thread = work;
        work.start();
        run.awaitOpen();
    }

    /** Limits: {@link LocalLogConfig#recordBytesMax} and {@link LocalLogConfig#queueMax}. */
    @Override
    public void propose(byte[] entry, long expectedTerm, ProposeCallback callback) {
        if (entry.length > config.recordBytesMax()) {
            throw new IllegalArgumentException("a log entry may have at most recordBytesMax = "
                    + config.recordBytesMax()
                    + " bytes, but this one has " + entry.length);
        }
        LogState now = state();
        if (now.role() != Role.LEADER) {
            callback.failed(ProposeFailure.NOT_LEADER, stopped());
            return;
        }
        if (now.term() != expectedTerm) {
            callback.failed(
                    ProposeFailure.NOT_LEADER,
                    "the log is in term " + now.term() + ", but the entry was proposed for term " + expectedTerm);
            return;
        }
        switch (inbox.offer(new ApplyTask.Proposal(entry, callback), config.queueMax())) {
            case TAKEN -> {}
            case FULL ->
                callback.failed(
                        ProposeFailure.BUSY,
                        "the log's queue is full: queueMax = " + config.queueMax() + " entries are waiting");
            case SEALED -> callback.failed(ProposeFailure.NOT_LEADER, stopped());
        }
    }

    @Override
    public <T> T awaited(Supplier<T> proposing) {
        LogRunner run = runner;
        return run == null ? proposing.get() : run.awaited(proposing);
    }

    @Override
    public void readIndex(ReadCallback callback) {
        if (runner == null) {
            callback.failed(stopped());
            return;
        }
        switch (inbox.offer(new ApplyTask.Read(callback), READ_ROOM * config.queueMax())) {
            case TAKEN -> {}
            case FULL ->
                callback.failed("the log's queue is full: " + READ_ROOM + " x queueMax = " + config.queueMax()
                        + " proposals and reads are waiting");
            case SEALED -> callback.failed(stopped());
        }
    }

    @Override
    public boolean execute(Runnable action) {
        int limit = ACTION_ROOM * config.queueMax();
        return runner != null && inbox.offer(new ApplyTask.Action(action), limit) == Inbox.Offer.TAKEN;
    }

    @Override
    public LogState state() {
        LogRunner run = runner;
        return run == null ? new LogState(Role.CANDIDATE, 0, "") : run.state();
    }

    /** Empty: there are no others. */
    @Override
    public Map<String, Integer> versionsOfOthers() {
        return versionsOfOthers;
    }

    @Override
    public void snapshot() {
        inbox.askSnapshot();
    }

    /** Closes the log and waits for its thread, unless called on that thread or on one that works in its place. */
    @Override
    public void close() {
        started.set(true);
        inbox.close();
        Thread work = thread;
        if (work != null && work != Thread.currentThread() && !inbox.turn().isHeldByCurrentThread()) {
            LogThread.awaitEnd(work);
        }
    }

    private String stopped() {
        LogRunner run = runner;
        return "the log in " + files.folder() + " accepts no entries: "
                + (run == null ? "it was not started" : run.whyStopped());
    }
}

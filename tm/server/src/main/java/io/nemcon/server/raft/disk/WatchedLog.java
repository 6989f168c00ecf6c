package io.nemcon.server.raft.disk;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.nemcon.node.log.RestartNeededException;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A log storage that records where the log ends on disk, shows which write is in progress, and reports each exception
 * before JRaft sees it: JRaft does not stop after a failed read, and may never release the lock that it holds.
 *
 * @param appendTimes is told the nanoseconds of each append, on the thread that wrote
 */
record WatchedLog(
        LogStorage log,
        Reached reached,
        Replacement replacement,
        LogInspection inspected,
        Activity writes,
        LongConsumer appendTimes,
        Consumer<Throwable> onFailure)
        implements LogStorage {

    private static final Logger LOG = LoggerFactory.getLogger(WatchedLog.class);

    @Override
    public boolean init(LogStorageOptions options) {
        boolean done = log.init(new LogInspection.Options(options, inspected));
        LogEntry last = done ? log.getEntry(log.getLastLogIndex()) : null;
        if (last != null) {
            forced(last);
        }
        return done && isOver(replacement);
    }

    private static boolean isOver(Replacement replacement) {
        try {
            replacement.end();
            return true;
        } catch (IOException e) {
            LOG.error(
                    "could not delete the marker file log.replaced, which records that a snapshot"
                            + " replaced the log",
                    e);
            return false;
        }
    }

    private void forced(LogEntry last) {
        reached.forced(last.getId().getIndex(), last.getId().getTerm());
    }

    @Override
    public void shutdown() {
        log.shutdown();
    }

    @Override
    public long getFirstLogIndex() {
        return log.getFirstLogIndex();
    }

    @Override
    public long getLastLogIndex() {
        return log.getLastLogIndex();
    }

    @Override
    public LogEntry getEntry(long index) {
        return read(() -> log.getEntry(index));
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        return read(() -> log.getTerm(index));
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        boolean done = append(() -> log.appendEntry(entry));
        if (done) {
            forced(entry);
        }
        return done;
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        int done = append(() -> log.appendEntries(entries));
        if (done > 0) {
            forced(entries.get(done - 1));
        }
        return done;
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        return write(() -> log.truncatePrefix(firstIndexKept));
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        reached.forced(lastIndexKept, 0);
        return write(() -> log.truncateSuffix(lastIndexKept));
    }

    @Override
    public boolean reset(long nextLogIndex) {
        reached.forced(nextLogIndex - 1, 0);
        return write(() -> log.reset(nextLogIndex));
    }

    private <T> T append(Supplier<T> call) {
        return write(() -> {
            long beganNs = System.nanoTime();
            T done = call.get();
            appendTimes.accept(System.nanoTime() - beganNs);
            return done;
        });
    }

    private <T> T write(Supplier<T> call) {
        writes.begin();
        try {
            return call.get();
        } catch (RuntimeException | Error e) {
            onFailure.accept(e);
            throw e;
        } finally {
            writes.end();
        }
    }

    /** A process that lacks file descriptors reads again after a restart, and the start refuses a damaged log. */
    private <T> T read(Supplier<T> call) {
        try {
            return call.get();
        } catch (RuntimeException | Error e) {
            onFailure.accept(new RestartNeededException(String.valueOf(e.getMessage()), e));
            throw e;
        }
    }
}

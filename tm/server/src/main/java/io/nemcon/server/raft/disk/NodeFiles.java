package io.nemcon.server.raft.disk;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import com.alipay.sofa.jraft.entity.codec.LogEntryCodecFactory;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.RaftMetaStorage;
import com.alipay.sofa.jraft.storage.SnapshotStorage;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.local.StoredEntries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The files of a node. A voter may go on only with everything that it ever acknowledged and voted: with less, it would
 * let the group forget decisions.
 *
 * @param reached the file that records how far the log went
 */
public record NodeFiles(Path log, Path vote, Path snapshots, Path reached) {

    /** A step that others rely on, on the disk when it returns. */
    public interface Step {
        void take() throws IOException;
    }

    /**
     * Checks that nothing is damaged or gone, before JRaft opens the files. Takes over the log of an earlier release.
     *
     * @param beforeReplacing called when the new log is complete, before it takes the place of the earlier one
     * @return the log, for {@link #storages}
     */
    public LogInspection requireWhole(Step beforeReplacing) throws DamagedFileException, IOException, LogException {
        LogTakeover takeover = new LogTakeover(log);
        takeover.goOn();
        long snapshot = SnapshotFolder.newest(snapshots);
        boolean replaced = new Replacement(log).goesOn(snapshot);
        if (EarlierLog.isOne(log)) {
            EarlierLog reader = EarlierLog.reader(log);
            reader.requireNotOpen(log);
            LogEnd end = reader.inspect(log, snapshot);
            requireWhole(end, snapshot);
            takeover.run(reader, end, snapshot, beforeReplacing);
        } else if (!replaced && Files.exists(vote) && !StoredEntries.isIn(log)) { // JRaft creates the log first
            throw new DamagedFileException(log + " is empty or missing, although this node had a log before");
        }
        LogInspection inspected = LogInspection.of(log);
        requireWhole(inspected.end(), snapshot);
        takeover.clean();
        return inspected;
    }

    private void requireWhole(LogEnd end, long snapshot) throws DamagedFileException, IOException {
        long term = VoteFile.term(vote);
        if (term < end.term()) {
            throw new DamagedFileException(vote + " holds term " + term + ", but " + log + " holds an entry of term "
                    + end.term() + ": this node's latest vote is lost");
        }
        if (end.first() > snapshot + 1) {
            throw new DamagedFileException(log + " begins with entry " + end.first() + ", but "
                    + (snapshot == 0 ? "there is no snapshot" : "the newest snapshot ends with entry " + snapshot));
        }
        long last = Math.max(end.last(), snapshot);
        long before = Reached.read(reached);
        if (last < before) {
            throw new DamagedFileException(
                    log + " ends with entry " + last + ", but had previously reached" + " entry " + before);
        }
    }

    /**
     * Returns the storages with which JRaft is to write the files.
     *
     * @param writes shows the write to the log that is in progress
     * @param appendTimes is told the nanoseconds that each append took until it was on the disk
     * @param onFailure called with each exception of the log, on a thread that may hold JRaft's locks
     */
    public static JRaftServiceFactory storages(
            JRaftServiceFactory plain,
            Reached reached,
            LogInspection inspected,
            Activity writes,
            LongConsumer appendTimes,
            Consumer<Throwable> onFailure) {
        return new Storages(plain, reached, inspected, writes, appendTimes, onFailure);
    }

    private record Storages(
            JRaftServiceFactory plain,
            Reached reached,
            LogInspection inspected,
            Activity writes,
            LongConsumer appendTimes,
            Consumer<Throwable> onFailure)
            implements JRaftServiceFactory {

        @Override
        public LogStorage createLogStorage(String folder, RaftOptions options) {
            return new WatchedLog(
                    plain.createLogStorage(folder, options),
                    reached,
                    new Replacement(Path.of(folder)),
                    inspected,
                    writes,
                    appendTimes,
                    onFailure);
        }

        @Override
        public SnapshotStorage createSnapshotStorage(NodeOptions options) {
            return plain.createSnapshotStorage(options);
        }

        @Override
        public RaftMetaStorage createRaftMetaStorage(String folder, RaftOptions options) {
            return new VoteFile(Path.of(folder));
        }

        @Override
        public LogEntryCodecFactory createLogEntryCodecFactory() {
            return plain.createLogEntryCodecFactory();
        }
    }
}

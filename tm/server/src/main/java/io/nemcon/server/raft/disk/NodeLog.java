package io.nemcon.server.raft.disk;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.error.LogEntryCorruptedException;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.local.EntryLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * JRaft's log in an {@link EntryLog}. Every change is on the disk when its method returns.
 *
 * <p>One thread of JRaft's appends and cuts, any may read. After a method has reported a failure, JRaft stops the node.
 */
public final class NodeLog implements LogStorage {

    private static final Logger LOG = LoggerFactory.getLogger(NodeLog.class);

    private final Path folder;
    private volatile @Nullable EntryLog log;

    private final RecentEntries recent = new RecentEntries();

    public NodeLog(Path folder) {
        this.folder = folder;
    }

    private interface Change {
        void make(EntryLog log) throws IOException;
    }

    @Override
    public boolean init(LogStorageOptions options) {
        try {
            MemberEntries members;
            if (options instanceof LogInspection.Options known) {
                members = known.inspected().members();
                log = EntryLog.open(known.inspected().entries());
            } else {
                members = new MemberEntries();
                log = EntryLog.open(folder, members);
            }
            members.addTo(options.getConfigurationManager());
            recent.restart(getEntry(getLastLogIndex()));
            return true;
        } catch (LogException | IOException | LogEntryCorruptedException e) {
            LOG.error("the log can't be opened", e);
            shutdown();
            return false;
        }
    }

    private EntryLog open() {
        EntryLog open = log;
        if (open == null) {
            throw new IllegalStateException("the log in " + folder + " is not open");
        }
        return open;
    }

    @Override
    public void shutdown() {
        EntryLog open = log;
        if (open != null) {
            open.close();
        }
    }

    @Override
    public long getFirstLogIndex() {
        return open().first();
    }

    /** Returns 0 if there is no entry, as JRaft wants it. */
    @Override
    public long getLastLogIndex() {
        EntryLog open = open();
        long last = open.last();
        return last < open.first() ? 0 : last;
    }

    /**
     * Returns null only for an entry that the log does not have. JRaft takes null for an entry of term 0, and would
     * vote and resolve conflicts by that.
     *
     * @throws LogEntryCorruptedException if the log has the entry and cannot read it
     */
    @Override
    public @Nullable LogEntry getEntry(long index) {
        LogEntry appended = recent.find(index);
        if (appended != null) {
            return appended;
        }
        try {
            byte[] bytes = open().read(index);
            if (bytes == null) {
                return null;
            }
            LogEntry entry = StoredEntry.decode(bytes);
            if (entry == null) {
                throw new IOException("its bytes are not a valid log entry");
            }
            return entry;
        } catch (IOException e) {
            throw new LogEntryCorruptedException("entry " + index + " in " + folder + " cannot be read (" + e + ")", e);
        }
    }

    @Override
    @Deprecated
    public long getTerm(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    /** Returns the number of entries that were appended: all or none. */
    @Override
    public int appendEntries(List<LogEntry> entries) {
        if (entries.isEmpty()) {
            return 0;
        }
        long at = entries.get(0).getId().getIndex();
        boolean done = change(
                log -> log.append(at, entries.stream().map(StoredEntry::encode).toList()));
        if (!done) {
            return 0;
        }
        recent.add(entries);
        return entries.size();
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        return cut(log -> log.cutBefore(firstIndexKept));
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        return cut(log -> log.cutAfter(lastIndexKept));
    }

    @Override
    public boolean reset(long nextLogIndex) {
        return cut(log -> log.restart(nextLogIndex));
    }

    private boolean cut(Change change) {
        recent.restart(null);
        if (!change(change)) {
            return false;
        }
        recent.restart(getEntry(getLastLogIndex()));
        return true;
    }

    private boolean change(Change change) {
        try {
            change.make(open());
            return true;
        } catch (IOException | IllegalArgumentException e) {
            LOG.error("the log can't be written", e);
            return false;
        }
    }
}

package io.nemcon.takeover;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import io.nemcon.node.log.LogException;
import io.nemcon.server.raft.disk.DamagedFileException;
import io.nemcon.server.raft.disk.EarlierLog;
import io.nemcon.server.raft.disk.LogEnd;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.DBOptions;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Logger;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * Reads logs that earlier releases have kept in RocksDB. Writes nothing. No process may have the log open.
 *
 * <p>RocksDB takes a damaged record for the unfinished last write of a machine that lost its power. It goes on from
 * there without a word, and what follows is lost. The two can be told apart: each write is forced to disk before the
 * next one begins, so at most one is unfinished, and none follows it. If one follows, what is before it was
 * acknowledged.
 */
public final class RocksDbLog implements EarlierLog {

    private static final String CURRENT = "CURRENT";
    private static final byte[] MEMBERS = "Configuration".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] FIRST_INDEX = "meta/firstLogIndex".getBytes(StandardCharsets.US_ASCII);

    /** Loads the native code. */
    private static void load(Path log) throws LogException {
        RocksDbCode.load(log.toAbsolutePath().resolveSibling("."));
    }

    @Override
    public void requireNotOpen(Path log) throws IOException, LogException {
        load(log);
        try (Logger silence = new Silence();
                Options neither = new Options().setCreateIfMissing(false).setErrorIfExists(true)) {
            neither.setLogger(silence);
            RocksDB.open(neither, log.toString()).close();
        } catch (RocksDBException expected) { // always thrown, but after the lock was asked for
            String why = String.valueOf(expected.getMessage());
            if (why.contains("lock hold by") || why.contains("While lock file")) {
                throw new IOException("another process has it open", expected);
            }
        }
    }

    @Override
    public LogEnd inspect(Path log, long snapshot) throws DamagedFileException, IOException, LogException {
        List<Path> files = files(log);
        requireNoneGone(log, files);
        LogEnd[] end = {LogEnd.NONE};
        open(log, db -> {
            requireNothingLeftOut(files, db.rocks().getLatestSequenceNumber());
            db.rocks().verifyChecksum();
            end[0] = range(log, db, snapshot);
        });
        return end[0];
    }

    @Override
    public void read(Path log, long after, Taker taker) throws DamagedFileException, IOException, LogException {
        open(log, db -> {
            try (RocksIterator all = db.entries()) {
                for (seek(all, Math.max(firstIndex(db), after + 1)); all.isValid(); all.next()) {
                    taker.take(all.value());
                }
                all.status();
            }
        });
    }

    /** An open log. Its tables are JRaft's: all entries, and those with members once more, beside the first index. */
    private record Tables(RocksDB rocks, ColumnFamilyHandle members, ColumnFamilyHandle table, ReadOptions everything) {

        RocksIterator entries() {
            return rocks.newIterator(table, everything);
        }
    }

    private interface Use {
        void of(Tables log) throws RocksDBException, DamagedFileException, IOException;
    }

    /** Opens the log for reading. Does nothing if a crash during the very first start has left none. */
    private static void open(Path log, Use use) throws DamagedFileException, IOException, LogException {
        if (!Files.exists(log.resolve(CURRENT))) {
            return;
        }
        load(log);
        try {
            if (hasTables(log)) {
                openTables(log, use);
            }
        } catch (RocksDBException e) {
            throw new DamagedFileException(log + " can't be read (" + e.getMessage() + ")", e);
        }
    }

    private static void openTables(Path log, Use use) throws RocksDBException, DamagedFileException, IOException {
        List<ColumnFamilyHandle> tables = new ArrayList<>();
        try (Logger silence = new Silence();
                DBOptions options = new DBOptions();
                ReadOptions everything =
                        new ReadOptions().setTotalOrderSeek(true).setFillCache(false)) {
            options.setLogger(silence);
            List<ColumnFamilyDescriptor> names = List.of(
                    new ColumnFamilyDescriptor(MEMBERS), new ColumnFamilyDescriptor(RocksDB.DEFAULT_COLUMN_FAMILY));
            try (RocksDB db = RocksDB.openReadOnly(options, log.toString(), names, tables)) {
                try {
                    use.of(new Tables(db, tables.get(0), tables.get(1), everything));
                } finally {
                    tables.forEach(ColumnFamilyHandle::close);
                }
            }
        }
    }

    private static List<Path> files(Path log) throws IOException {
        try (Stream<Path> all = Files.list(log)) {
            return all.sorted().toList();
        }
    }

    private static boolean isCurrent(Path file) {
        return file.getFileName().toString().equals(CURRENT);
    }

    /**
     * Checks that no file is gone. RocksDB makes CURRENT first, then a file for writes, then the rest, and from then on
     * always has the first two.
     */
    private static void requireNoneGone(Path log, List<Path> files) throws DamagedFileException {
        boolean writes = files.stream().anyMatch(WritesFile::isOne);
        boolean later = files.stream()
                .map(file -> file.getFileName().toString())
                .anyMatch(name -> name.startsWith("OPTIONS-") || name.endsWith(".sst"));
        if (!writes && later) {
            throw new DamagedFileException(log + " has lost its *.log files, which held the newest entries");
        }
        if (writes && files.stream().noneMatch(RocksDbLog::isCurrent)) {
            throw new DamagedFileException(log + " has no file CURRENT any more, so its other files can't be read");
        }
    }

    /** Whether the log has JRaft's tables. A crash during the very first start can leave one without them. */
    private static boolean hasTables(Path log) throws RocksDBException, DamagedFileException {
        try (Options options = new Options()) {
            List<byte[]> names = RocksDB.listColumnFamilies(options, log.toString());
            if (names.isEmpty()) { // there is always one, and this call reports no failure
                throw new DamagedFileException(log + " can't be read: its file CURRENT or MANIFEST is damaged");
            }
            return names.stream().anyMatch(name -> Arrays.equals(name, MEMBERS));
        }
    }

    /**
     * Checks that no whole write follows where RocksDB stopped reading. The very next one may be unfinished and have an
     * intact beginning, so it does not count.
     */
    private static void requireNothingLeftOut(List<Path> files, long taken) throws DamagedFileException, IOException {
        for (Path file : files) {
            int later = WritesFile.isOne(file) ? WritesFile.read(file).writeAfter(taken + 1) : -1;
            if (later >= 0) {
                throw new DamagedFileException(file + " holds an intact record at byte " + later
                        + ", but an earlier record is damaged" + " or missing");
            }
        }
    }

    /** Returns the first index as JRaft recorded it; 0 if it never did. */
    private static long firstIndex(Tables db) throws RocksDBException {
        long first = 0;
        try (RocksIterator all = db.rocks().newIterator(db.members(), db.everything())) {
            for (all.seekToFirst(); all.isValid(); all.next()) {
                if (Arrays.equals(all.key(), FIRST_INDEX)) {
                    first = ByteBuffer.wrap(all.value()).getLong();
                }
            }
            all.status();
        }
        return first;
    }

    private static LogEnd range(Path log, Tables db, long snapshot)
            throws RocksDBException, DamagedFileException, IOException {
        long noted = firstIndex(db);
        try (RocksIterator all = db.entries()) {
            seek(all, noted);
            long first = all.isValid() ? index(all) : Math.max(noted, 1);
            if (first <= snapshot) {
                seek(all, snapshot + 1);
            }
            long next = Math.max(first, snapshot + 1);
            for (; all.isValid(); all.next()) {
                if (index(all) != next) {
                    throw new DamagedFileException(
                            log + " has entry " + index(all) + ", but the earlier entry " + next + " is missing");
                }
                next++;
            }
            all.status();
            all.seekToLast();
            return all.isValid() && index(all) >= first
                    ? new LogEnd(first, index(all), term(log, all.value(), index(all)))
                    : new LogEnd(first, 0, 0);
        }
    }

    private static void seek(RocksIterator all, long index) {
        all.seek(ByteBuffer.allocate(Long.BYTES).putLong(index).array());
    }

    private static long index(RocksIterator at) {
        return ByteBuffer.wrap(at.key()).getLong();
    }

    private static long term(Path log, byte[] bytes, long index) throws DamagedFileException {
        LogEntry entry = LogEntryV2CodecFactory.getInstance().decoder().decode(bytes);
        if (entry == null || entry.isCorrupted()) {
            throw new DamagedFileException(log + " has an entry " + index + " that can't be read");
        }
        return entry.getId().getTerm();
    }

    /** Discards RocksDB's log messages, for which it would write a file of its own. */
    private static final class Silence extends Logger {

        Silence() {
            super(InfoLogLevel.FATAL_LEVEL);
        }

        @Override
        protected void log(InfoLogLevel level, String message) {
            // what matters is thrown
        }
    }
}

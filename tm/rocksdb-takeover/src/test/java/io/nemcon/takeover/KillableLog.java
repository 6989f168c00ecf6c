package io.nemcon.takeover;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;

/**
 * Appends to a log as earlier releases did, in a process of its own, for {@link KilledWriterIT}. Argument: the
 * folder. Prints the index of each entry once it is on disk.
 */
final class KillableLog {

    /** Some ten to a file. */
    private static final int ENTRY_BYTES = 100_000;

    private KillableLog() {}

    public static void main(String[] arguments) {
        LogStorage log = open(Path.of(arguments[0]));
        for (long index = log.getLastLogIndex() + 1; ; index++) {
            if (!log.appendEntry(entry(index))) {
                throw new IllegalStateException("entry " + index + " was not taken");
            }
            System.out.println(index);
        }
    }

    static LogStorage open(Path folder) {
        RocksDbFiles.prepare();
        RaftOptions raft = new RaftOptions();
        raft.setSync(true);
        LogStorage log = new RocksDBLogStorage(folder.toString(), raft);
        LogStorageOptions options = new LogStorageOptions();
        options.setConfigurationManager(new ConfigurationManager());
        options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
        options.setGroupId("group");
        if (!log.init(options)) {
            throw new IllegalStateException("the log in " + folder + " cannot be opened");
        }
        return log;
    }

    /** The same for the same index. */
    static LogEntry entry(long index) {
        byte[] bytes = new byte[ENTRY_BYTES];
        new Random(index).nextBytes(bytes);
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(index, 1));
        entry.setData(ByteBuffer.wrap(bytes));
        return entry;
    }
}

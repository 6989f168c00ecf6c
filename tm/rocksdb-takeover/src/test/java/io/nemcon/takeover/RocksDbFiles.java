package io.nemcon.takeover;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;

/**
 * The options with which earlier releases wrote: for the files in which RocksDB forces entries to disk. The files are
 * written over again and again: forcing a file that grows forces its new length too, which is one more write for each
 * entry.
 */
final class RocksDbFiles {

    /** Size of a file. Then the next one is begun, and this one may be written over. */
    private static final long FILE_BYTES = 1L << 20;

    private static final int KEPT = 2;

    /**
     * Size of a table in memory: far more than comes together before a file is full. JRaft's default of 128 MB has a
     * filter of 16 MB that is cleared for each table.
     */
    private static final long TABLE_BYTES = 8L << 20;

    private static boolean prepared;

    private RocksDbFiles() {}

    /**
     * Registers the options, once in a process and before the first log is opened: JRaft has one set of them for all
     * logs.
     */
    static synchronized void prepare() {
        if (!prepared) {
            RocksDB.loadLibrary();
            DBOptions options = StorageOptionsFactory.getDefaultRocksDBOptions();
            options.setMaxTotalWalSize(FILE_BYTES);
            options.setRecycleLogFileNum(KEPT);
            StorageOptionsFactory.registerRocksDBOptions(RocksDBLogStorage.class, options);
            ColumnFamilyOptions tables = StorageOptionsFactory.getDefaultRocksDBColumnFamilyOptions();
            tables.setWriteBufferSize(TABLE_BYTES);
            tables.setMemtablePrefixBloomSizeRatio(0);
            StorageOptionsFactory.registerRocksDBColumnFamilyOptions(RocksDBLogStorage.class, tables);
            prepared = true;
        }
    }
}

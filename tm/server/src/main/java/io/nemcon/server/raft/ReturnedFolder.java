package io.nemcon.server.raft;

import io.nemcon.node.log.LogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Opens a node's data folder to earlier releases again, when its log is in RocksDB as they want it. */
public final class ReturnedFolder {

    private ReturnedFolder() {}

    /** Lets them in. On the disk when this returns. */
    public static void open(Path folder) throws IOException, LogException {
        Path file = folder.resolve(DataFolder.IDENTITY);
        NodeIdentity identity = NodeIdentity.of(Files.readString(file));
        if (identity == null) {
            throw new LogException(file + " is damaged or was written by a later version");
        }
        DurableFile.write(file, identity.withFormat(NodeIdentity.IN_ROCKSDB).toText());
    }
}

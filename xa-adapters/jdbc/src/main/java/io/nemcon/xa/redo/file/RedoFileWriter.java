package io.nemcon.xa.redo.file;

import io.nemcon.core.codec.ByteWriter;
import io.nemcon.node.files.OwnerOnly;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes one redo file. It must not be used after an exception. Not thread-safe, but unaffected by interrupts. */
final class RedoFileWriter implements AutoCloseable {

    /** A block is written as soon as its content has reached this size. */
    private static final int BLOCK_FLUSH_THRESHOLD_BYTES = 4 << 20;

    private final RandomAccessFile output;
    private final Disk disk;
    private final RedoRecordCodec codec = new RedoRecordCodec();

    /** The number of bytes that have been forced to disk. */
    private long forcedLength;

    /** Forces a file to disk. Tests replace it to observe the order of writes and forces. */
    interface Disk {
        Disk FSYNC = file -> file.getFD().sync();

        void force(RandomAccessFile file) throws IOException;
    }

    private RedoFileWriter(RandomAccessFile output, Disk disk) {
        this.output = output;
        this.disk = disk;
    }

    /** Creates the file, and forces its header to disk. */
    static RedoFileWriter create(Path file, RedoRecordCodec.FileHeader header, Disk disk) throws IOException {
        OwnerOnly.createFile(file);
        RedoFileWriter writer = new RedoFileWriter(new RandomAccessFile(file.toFile(), "rw"), disk);
        try {
            writer.output.write(BlockReader.FILE_SIGNATURE);
            writer.output.write(Block.encode(RedoRecordCodec.encodeHeader(header)));
            writer.force();
            return writer;
        } catch (IOException e) {
            writer.truncateAndClose(e);
            throw e;
        }
    }

    /** Repairs a file whose writer died: truncates an incomplete last block, and appends the end marker. */
    static void repairAfterCrash(Path file) throws IOException {
        long validLength;
        boolean hasEndMarker = false;
        try (BlockReader blocks = new BlockReader(file, true)) {
            RedoRecordCodec codec = new RedoRecordCodec();
            for (byte[] block = blocks.next(); block != null; block = blocks.next()) {
                hasEndMarker = codec.read(block).endOfFile();
            }
            validLength = blocks.position();
        }
        if (validLength <= BlockReader.FILE_SIGNATURE.length) {
            Files.delete(file); // The file contains no block.
            return;
        }
        try (RandomAccessFile output = new RandomAccessFile(file.toFile(), "rw")) {
            RedoFileWriter writer = new RedoFileWriter(output, Disk.FSYNC);
            if (output.length() > validLength) {
                output.setLength(validLength);
            }
            output.seek(validLength);
            if (!hasEndMarker) {
                output.write(Block.encode(RedoRecordCodec.encodeEndMarker()));
            }
            writer.force();
        }
    }

    /** Writes the branches. They are on disk when this returns. */
    void append(List<ChangedBranch> branches) throws IOException {
        try {
            ByteWriter block = new ByteWriter(64 << 10);
            for (ChangedBranch branch : branches) {
                codec.write(branch, block);
                if (block.length() >= BLOCK_FLUSH_THRESHOLD_BYTES) {
                    writeBlock(block);
                    block = new ByteWriter(64 << 10);
                }
            }
            if (block.length() > 0) {
                writeBlock(block);
            }
        } catch (IOException e) {
            truncateAndClose(e);
            throw e;
        }
    }

    /**
     * Forces each block before the next one is written. Otherwise a power failure could preserve only the later block,
     * which would look like damage.
     */
    private void writeBlock(ByteWriter block) throws IOException {
        output.write(Block.encode(block.toByteArray()));
        force();
    }

    private void force() throws IOException {
        disk.force(output);
        forcedLength = output.getFilePointer();
    }

    long length() {
        return forcedLength;
    }

    /** Removes the bytes that a failed write or force left behind, so that readers do not take them for valid. */
    private void truncateAndClose(IOException failed) {
        try (output) {
            output.setLength(forcedLength);
        } catch (IOException e) {
            failed.addSuppressed(e); // An incomplete block is then removed when the file is repaired.
        }
    }

    /** Marks the end of the file, and closes it. */
    @Override
    public void close() throws IOException {
        try (output) {
            output.write(Block.encode(RedoRecordCodec.encodeEndMarker()));
            force();
        }
    }
}

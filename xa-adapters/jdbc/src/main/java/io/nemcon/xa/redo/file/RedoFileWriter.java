package io.nemcon.xa.redo.file;

import io.nemcon.core.codec.ByteWriter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes one redo file. Can't be used any more after an exception. Not thread-safe; an interrupt does it no harm. */
final class RedoFileWriter implements AutoCloseable {

    /** Length of content from which a block is written. */
    private static final int BLOCK_LENGTH_BYTES = 4 << 20;

    private final RandomAccessFile bytes;
    private final Disk disk;
    private final Content content = new Content();

    /** Length of what is forced to disk. */
    private long forced;

    /** Forces what was written to disk. Tests see in which order that happens. */
    interface Disk {
        Disk REAL = file -> file.getFD().sync();

        void force(RandomAccessFile file) throws IOException;
    }

    private RedoFileWriter(RandomAccessFile bytes, Disk disk) {
        this.bytes = bytes;
        this.disk = disk;
    }

    /** Creates the file. */
    static RedoFileWriter create(Path file, Content.About about, Disk disk) throws IOException {
        if (Files.exists(file)) {
            throw new FileAlreadyExistsException(file.toString());
        }
        RedoFileWriter writer = new RedoFileWriter(new RandomAccessFile(file.toFile(), "rw"), disk);
        try {
            writer.bytes.write(BlockReader.BEGINNING);
            writer.bytes.write(Block.pack(Content.about(about)));
            writer.force();
            return writer;
        } catch (IOException e) {
            writer.abandon(e);
            throw e;
        }
    }

    /** Repairs a file whose writer died: cuts an incomplete last block off, and closes the file. */
    static void mend(Path file) throws IOException {
        long sound;
        boolean ended = false;
        try (BlockReader blocks = new BlockReader(file, true)) {
            Content content = new Content();
            for (byte[] block = blocks.next(); block != null; block = blocks.next()) {
                ended = content.read(block).end();
            }
            sound = blocks.position();
        }
        if (sound <= BlockReader.BEGINNING.length) {
            Files.delete(file); // nothing is in it
            return;
        }
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            RedoFileWriter writer = new RedoFileWriter(bytes, Disk.REAL);
            if (bytes.length() > sound) {
                bytes.setLength(sound);
            }
            bytes.seek(sound);
            if (!ended) {
                bytes.write(Block.pack(Content.end()));
            }
            writer.force();
        }
    }

    /** Writes the branches. They are on disk when this returns. */
    void append(List<ChangedBranch> branches) throws IOException {
        try {
            ByteWriter block = new ByteWriter(64 << 10);
            for (ChangedBranch branch : branches) {
                content.write(branch, block);
                if (block.length() >= BLOCK_LENGTH_BYTES) {
                    write(block);
                    block = new ByteWriter(64 << 10);
                }
            }
            if (block.length() > 0) {
                write(block);
            }
        } catch (IOException e) {
            abandon(e);
            throw e;
        }
    }

    /**
     * Forces each block before the next: a power failure may keep the later one of two, which would look like damage.
     */
    private void write(ByteWriter block) throws IOException {
        bytes.write(Block.pack(block.toByteArray()));
        force();
    }

    private void force() throws IOException {
        disk.force(bytes);
        forced = bytes.getFilePointer();
    }

    long length() {
        return forced;
    }

    /** Cuts off what a failed write left behind, or one that could not be forced, so that nobody takes it for valid. */
    private void abandon(IOException failed) {
        try (bytes) {
            bytes.setLength(forced);
        } catch (IOException e) {
            failed.addSuppressed(e); // then it is found when the file is fixed
        }
    }

    /** Marks the end of the file, and closes it. */
    @Override
    public void close() throws IOException {
        try (bytes) {
            bytes.write(Block.pack(Content.end()));
            force();
        }
    }
}

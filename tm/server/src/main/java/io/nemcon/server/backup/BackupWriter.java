package io.nemcon.server.backup;

import io.nemcon.node.log.local.Folders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;

/**
 * Writes a {@link BackupFile} as its state arrives. It has another name until it is whole and on disk, and only its
 * owner may read it. Closed before {@link #finish}, it leaves nothing behind. For one thread.
 */
public final class BackupWriter implements AutoCloseable {

    private final Path target;
    private final boolean replaces;
    private final Path unfinished;
    private final FileChannel out;
    private final CRC32C checksum = new CRC32C();

    private BackupWriter(Path target, boolean replaces, Path unfinished) throws IOException {
        this.target = target;
        this.replaces = replaces;
        this.unfinished = unfinished;
        this.out = FileChannel.open(unfinished, StandardOpenOption.WRITE);
    }

    /**
     * Begins a file.
     *
     * @param replaces whether it may take the place of another one
     * @throws FileAlreadyExistsException if it exists, and may not be replaced
     */
    public static BackupWriter create(Path file, boolean replaces) throws IOException {
        Path target = file.toAbsolutePath().normalize();
        requireFree(target, replaces);
        Path folder = target.getParent();
        Path name = target.getFileName();
        if (folder == null || name == null || Files.isDirectory(target)) {
            throw new IOException(file + " is a folder: give the name of a file");
        }
        if (!Files.isDirectory(folder)) {
            throw new IOException("there is no folder " + folder);
        }
        Path unfinished = Files.createTempFile(folder, name + ".", ".unfinished"); // readable by its owner alone
        unfinished.toFile().deleteOnExit(); // for Ctrl-C
        return new BackupWriter(target, replaces, unfinished);
    }

    private static void requireFree(Path target, boolean replaces) throws IOException {
        if (!replaces && Files.exists(target)) {
            throw new FileAlreadyExistsException(target.toString());
        }
    }

    /** Writes what comes before the state. */
    public void begin(long savedMs, String node, String release, long stateBytes) throws IOException {
        write(BackupFile.head(savedMs, node, release, stateBytes));
    }

    /** Writes the next bytes of the state. */
    public void write(byte[] bytes) throws IOException {
        checksum.update(bytes);
        writeAll(ByteBuffer.wrap(bytes));
    }

    private void writeAll(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            out.write(bytes);
        }
    }

    /** Looks into what was written. Throws an exception if it is of no use. */
    public interface Check<T> {
        T of(BackupFile written) throws IOException;
    }

    /** Forces the file to disk, reads it back, and gives it its name. Returns what the check returns. */
    public <T> T finish(Check<T> check) throws IOException {
        writeAll(ByteBuffer.allocate(Integer.BYTES)
                .putInt((int) checksum.getValue())
                .flip());
        out.force(true);
        out.close();
        T checked = check.of(BackupFile.read(unfinished));
        requireFree(target, replaces);
        Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
        Folders.force(unfinished.resolveSibling("."));
        return checked;
    }

    @Override
    public void close() throws IOException {
        out.close();
        Files.deleteIfExists(unfinished);
    }
}

package io.nemcon.server.raft;

import io.nemcon.node.log.local.Folders;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes small files that survive a crash: afterwards there is either the old content or the new one, complete. */
final class DurableFile {

    private DurableFile() {}

    /** Returns the name that a file has while it is written. */
    static String unfinished(String name) {
        return name + ".new";
    }

    /** Replaces a file. Its content and its name are forced to disk on return. */
    static void write(Path file, String text) throws IOException {
        Path folder = folderOf(file);
        Path fresh = folder.resolve(unfinished(file.getFileName().toString()));
        write(fresh, ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Folders.force(folder);
    }

    /** Writes the parts one after another. The content is forced to disk on return, the name is not. */
    static void write(Path file, ByteBuffer... parts) throws IOException {
        try (FileChannel out = FileChannel.open(
                file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            for (ByteBuffer part : parts) {
                while (part.hasRemaining()) {
                    out.write(part);
                }
            }
            out.force(true);
        }
    }

    private static Path folderOf(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null) {
            throw new IllegalArgumentException(file + " has no parent folder");
        }
        return folder;
    }
}

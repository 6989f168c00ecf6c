package io.nemcon.harness;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A file to which an app appends lines that have to outlive it. Thread-safe. */
public final class LineFile implements AutoCloseable {

    private final FileChannel channel;

    private LineFile(FileChannel channel) {
        this.channel = channel;
    }

    /** Creates the file, which must not exist yet. */
    public static LineFile create(Path file) throws IOException {
        return new LineFile(FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.APPEND));
    }

    /**
     * Appends a line. When this returns, the operating system has it. Writes in one call, in append mode, so that lines
     * of several threads do not mix.
     *
     * @param line with its line feed
     */
    public void write(String line) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(line.getBytes(StandardCharsets.US_ASCII));
        int length = bytes.remaining();
        int taken = channel.write(bytes);
        if (taken != length) {
            throw new IOException("only " + taken + " of a line's " + length + " bytes were taken: is the disk full?");
        }
    }

    /** Reads all lines but an incomplete last one, which a killed app was just writing. */
    public static List<String> read(Path file) throws IOException {
        boolean endsInLine = endsInLine(file);
        try (BufferedReader in = Files.newBufferedReader(file, StandardCharsets.US_ASCII)) {
            List<String> lines = in.lines().collect(Collectors.toCollection(ArrayList::new));
            if (!endsInLine) {
                lines.remove(lines.size() - 1);
            }
            return lines;
        }
    }

    private static boolean endsInLine(Path file) throws IOException {
        try (SeekableByteChannel channel = Files.newByteChannel(file)) {
            if (channel.size() == 0) {
                return true;
            }
            ByteBuffer last = ByteBuffer.allocate(1);
            channel.position(channel.size() - 1).read(last);
            return last.get(0) == '\n';
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}

package io.nemcon.node.log.local;

import java.io.Closeable;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A log's files in memory, which end with the process. For tests of applications, which then leave nothing behind and
 * can run side by side. Thread-safe.
 */
final class MemoryFiles implements LogFiles {

    private final Map<String, MemoryFile> files = new HashMap<>();

    @Override
    public String folder() {
        return "memory";
    }

    @Override
    public synchronized List<String> list() {
        return List.copyOf(files.keySet());
    }

    /** Does nothing: no other log can reach these files. */
    @Override
    public Closeable lock() {
        return () -> {};
    }

    @Override
    public LogFile open(String name) throws IOException {
        return find(name);
    }

    @Override
    public synchronized LogFile create(String name) {
        MemoryFile file = new MemoryFile();
        files.put(name, file);
        return file;
    }

    @Override
    public synchronized void rename(String from, String to) throws IOException {
        files.put(to, find(from));
        files.remove(from);
    }

    @Override
    public synchronized void delete(String name) {
        files.remove(name);
    }

    @Override
    public void force() {}

    /** Free heap, including what it may still grow by. */
    @Override
    public long usableBytes() {
        Runtime heap = Runtime.getRuntime();
        return heap.maxMemory() - heap.totalMemory() + heap.freeMemory();
    }

    private synchronized MemoryFile find(String name) throws IOException {
        MemoryFile file = files.get(name);
        if (file == null) {
            throw new FileNotFoundException(name);
        }
        return file;
    }

    /** A file that grows as it is written. */
    private static final class MemoryFile implements LogFile {

        private byte[] bytes = new byte[0];
        private int size;

        @Override
        public synchronized long size() {
            return size;
        }

        @Override
        public synchronized void read(ByteBuffer into, long position) throws IOException {
            if (position + into.remaining() > size) {
                throw new EOFException("the file ends at offset " + size);
            }
            into.put(bytes, Math.toIntExact(position), into.remaining());
        }

        @Override
        public synchronized void write(ByteBuffer from, long position) {
            int at = Math.toIntExact(position);
            int end = Math.addExact(at, from.remaining());
            if (end > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(end, bytes.length + bytes.length / 2));
            }
            from.get(bytes, at, end - at);
            size = Math.max(size, end);
        }

        @Override
        public void force() {}

        @Override
        public void close() {}
    }
}

package io.nemcon.spring.boot.risk;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The {@code synchronized} methods and blocks of one class, as its class file tells them (JVMS §4). Blocks are known by
 * their lines, because an agent may have moved the instructions. Never changed after it was read.
 */
final class SynchronizedCode {
    /** Whether a place in the code is synchronized. */
    enum Answer {
        NO,
        UNKNOWN,
        YES
    }

    private static final ClassValue<SynchronizedCode> OF_CLASS = new ClassValue<>() {
        @Override
        protected SynchronizedCode computeValue(Class<?> type) {
            return new SynchronizedCode(type);
        }
    };

    private static final byte MONITOREXIT = (byte) 195;

    /** The handler of a block stores the exception and loads the monitor's object before it releases that. */
    private static final int BYTES_BEFORE_EXIT_MAX = 4;

    /** Each by its name and descriptor. */
    private final Set<String> methods = new HashSet<>();

    /** For each method that has blocks, their lines. These are empty if the class was compiled without lines. */
    private final Map<String, Set<Integer>> blocks = new HashMap<>();

    private final boolean isKnown;

    static SynchronizedCode of(Class<?> type) {
        return OF_CLASS.get(type);
    }

    private SynchronizedCode(Class<?> type) {
        boolean read = false;
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            if (file != null) {
                readClass(streamOf(file.readAllBytes()));
                read = true;
            }
        } catch (IOException | RuntimeException unreadable) {
            read = false; // Each place is then answered with UNKNOWN.
        }
        this.isKnown = read;
    }

    /** False only if the class is known to take no monitor. */
    boolean mayExist() {
        return !isKnown || !methods.isEmpty() || !blocks.isEmpty();
    }

    boolean isInMethod(StackFrame frame) {
        return !methods.isEmpty() && methods.contains(frame.getMethodName() + frame.getDescriptor());
    }

    Answer isInBlock(StackFrame frame) {
        if (!isKnown) {
            return Answer.UNKNOWN;
        }
        Set<Integer> lines = blocks.isEmpty() ? null : blocks.get(frame.getMethodName() + frame.getDescriptor());
        if (lines == null) {
            return Answer.NO;
        }
        return lines.isEmpty() ? Answer.UNKNOWN : lines.contains(frame.getLineNumber()) ? Answer.YES : Answer.NO;
    }

    private void readClass(DataInputStream in) throws IOException {
        in.skipNBytes(8); // magic and version
        String[] texts = readTexts(in);
        in.skipNBytes(6); // flags, class and superclass
        in.skipNBytes(2L * in.readUnsignedShort()); // interfaces
        for (int fields = in.readUnsignedShort(); fields > 0; fields--) {
            in.skipNBytes(6); // flags, name and descriptor
            readAttributes(in, texts);
        }
        for (int count = in.readUnsignedShort(); count > 0; count--) {
            int flags = in.readUnsignedShort();
            String method = texts[in.readUnsignedShort()] + texts[in.readUnsignedShort()];
            if (Modifier.isSynchronized(flags)) {
                methods.add(method);
            }
            byte[] code = readAttributes(in, texts).get("Code");
            if (code != null) {
                readCode(method, streamOf(code), texts);
            }
        }
    }

    /** Reads the constant pool, and keeps only its strings. */
    private static String[] readTexts(DataInputStream in) throws IOException {
        String[] texts = new String[in.readUnsignedShort()];
        int index = 1;
        while (index < texts.length) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> texts[index] = in.readUTF();
                case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 9, 10, 11, 12, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> in.skipNBytes(8);
                default -> throw new IOException("a constant has the unknown tag " + tag);
            }
            index += tag == 5 || tag == 6 ? 2 : 1; // A long and a double take two entries.
        }
        return texts;
    }

    private static Map<String, byte[]> readAttributes(DataInputStream in, String[] texts) throws IOException {
        Map<String, byte[]> attributes = new HashMap<>();
        for (int count = in.readUnsignedShort(); count > 0; count--) {
            attributes.put(texts[in.readUnsignedShort()], in.readNBytes(in.readInt()));
        }
        return attributes;
    }

    /** A block is the range of a handler that catches everything and releases a monitor (JVMS §3.14). */
    private void readCode(String method, DataInputStream in, String[] texts) throws IOException {
        in.skipNBytes(4); // sizes of the stack and of the variables
        byte[] code = in.readNBytes(in.readInt());
        Map<Integer, Integer> endsByStart = new HashMap<>();
        for (int count = in.readUnsignedShort(); count > 0; count--) {
            int start = in.readUnsignedShort();
            int end = in.readUnsignedShort();
            int handler = in.readUnsignedShort();
            boolean catchesEverything = in.readUnsignedShort() == 0;
            if (catchesEverything && releasesMonitor(code, handler)) {
                endsByStart.merge(start, end, Math::max);
            }
        }
        if (endsByStart.isEmpty()) {
            return;
        }
        TreeMap<Integer, Integer> linesByStart = new TreeMap<>();
        byte[] table = readAttributes(in, texts).get("LineNumberTable");
        if (table != null) {
            DataInputStream entries = streamOf(table);
            for (int count = entries.readUnsignedShort(); count > 0; count--) {
                linesByStart.put(entries.readUnsignedShort(), entries.readUnsignedShort());
            }
        }
        Set<Integer> lines = new HashSet<>();
        endsByStart.forEach((start, end) -> {
            Integer first = linesByStart.floorKey(start);
            lines.addAll(linesByStart.subMap(first == null ? start : first, end).values());
        });
        blocks.put(method, lines);
    }

    private static boolean releasesMonitor(byte[] code, int handler) {
        for (int at = handler; at < code.length && at <= handler + BYTES_BEFORE_EXIT_MAX; at++) {
            if (code[at] == MONITOREXIT) {
                return true;
            }
        }
        return false;
    }

    private static DataInputStream streamOf(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }
}

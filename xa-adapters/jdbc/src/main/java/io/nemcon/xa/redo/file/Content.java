package io.nemcon.xa.redo.file;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the content of a file's blocks. It consists of items, each a byte for its kind followed by its
 * data. A table is written before its first row in that file, and has a number from then on. Not thread-safe.
 */
final class Content {

    private static final int ABOUT = 1;
    private static final int TABLE = 2;
    private static final int BRANCH = 3;
    private static final int END = 4;

    private static final int COLUMNS_MAX = 10_000;

    /** Forms of a value; the first byte of each. */
    private static final int NULL = 0;

    private static final int AS_BEFORE = 1;
    private static final int TEXT = 2;

    /** UTF-16 code units, for a text with an unpaired surrogate, which some databases keep. */
    private static final int UNITS = 3;

    private final Map<ChangedTable, Integer> numbers = new HashMap<>();
    private final List<ChangedTable> tables = new ArrayList<>();

    /**
     * Describes a file; its first item.
     *
     * @param resource the resource name of the database
     * @param database a description of the database
     * @param begunMs when the file was begun, by the database's clock; always later than earlier files of its folder
     */
    record About(String resource, String database, long begunMs) {}

    /**
     * The items of one block.
     *
     * @param about null in all blocks but the first
     * @param end whether this block closes the file
     */
    record Items(@Nullable About about, List<ChangedBranch> branches, boolean end) {}

    static byte[] about(About about) {
        return new ByteWriter()
                .writeByte(ABOUT)
                .writeString(about.resource())
                .writeString(about.database())
                .writeLong(about.begunMs())
                .toByteArray();
    }

    static byte[] end() {
        return new byte[] {END};
    }

    void write(ChangedBranch branch, ByteWriter out) {
        for (ChangedRow row : branch.rows()) {
            if (!numbers.containsKey(row.table())) {
                writeTable(row.table(), out);
            }
        }
        out.writeByte(BRANCH);
        branch.id().gtrid().writeTo(out);
        out.writeRaw(branch.id().bqual());
        out.writeVar(branch.place());
        out.writeString(branch.application());
        out.writeLong(branch.votedMs());
        out.writeVar(branch.part());
        out.writeBoolean(branch.last());
        out.writeVar(branch.rows().size());
        for (ChangedRow row : branch.rows()) {
            writeRow(row, out);
        }
    }

    private void writeTable(ChangedTable table, ByteWriter out) {
        numbers.put(table, numbers.size());
        out.writeByte(TABLE).writeString(table.schema()).writeString(table.name());
        out.writeVar(table.columns().size());
        table.columns().forEach(out::writeString);
    }

    private void writeRow(ChangedRow row, ByteWriter out) {
        Integer number = numbers.get(row.table());
        out.writeVar(number == null ? -1 : number);
        out.writeByte((row.isInsert() ? 0 : 1) | (row.isDelete() ? 0 : 2));
        for (int i = 0; i < row.before().size(); i++) {
            writeValue(row.before().get(i), out);
        }
        for (int i = 0; i < row.after().size(); i++) {
            String value = row.after().get(i);
            if (value != null && !row.isInsert() && value.equals(row.before().get(i))) {
                out.writeByte(AS_BEFORE);
            } else {
                writeValue(value, out);
            }
        }
    }

    private static void writeValue(@Nullable String value, ByteWriter out) {
        if (value == null) {
            out.writeByte(NULL);
        } else if (hasHalfACharacter(value)) {
            writeUnits(value, out.writeByte(UNITS));
        } else {
            out.writeByte(TEXT).writeString(value);
        }
    }

    private static boolean hasHalfACharacter(String value) {
        for (int i = 0; i < value.length(); i++) {
            if (Character.isSurrogate(value.charAt(i))) {
                boolean whole =
                        i + 1 < value.length() && Character.isSurrogatePair(value.charAt(i), value.charAt(i + 1));
                if (!whole) {
                    return true;
                }
                i++;
            }
        }
        return false;
    }

    private static void writeUnits(String value, ByteWriter out) {
        out.writeVar(value.length());
        for (int i = 0; i < value.length(); i++) {
            out.writeByte(value.charAt(i) >> 8).writeByte(value.charAt(i));
        }
    }

    private static String readUnits(ByteReader in) {
        char[] units = new char[in.readCount(in.remaining() / 2)];
        for (int i = 0; i < units.length; i++) {
            units[i] = (char) ((in.readByte() & 0xFF) << 8 | (in.readByte() & 0xFF));
        }
        return new String(units);
    }

    /** @throws MalformedBytesException if the content can't be read, because another version wrote it */
    Items read(byte[] content) {
        ByteReader in = new ByteReader(content);
        About about = null;
        List<ChangedBranch> branches = new ArrayList<>();
        boolean end = false;
        while (in.remaining() > 0) {
            int kind = in.readByte();
            switch (kind) {
                case ABOUT -> about = new About(in.readString(), in.readString(), in.readLong());
                case TABLE -> tables.add(readTable(in));
                case BRANCH -> branches.add(readBranch(in));
                case END -> end = true;
                default -> throw new MalformedBytesException("a record in the redo file has the unknown type " + kind);
            }
        }
        return new Items(about, branches, end);
    }

    private static ChangedTable readTable(ByteReader in) {
        String schema = in.readString();
        String name = in.readString();
        int count = in.readCount(COLUMNS_MAX);
        List<String> columns = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            columns.add(in.readString());
        }
        return new ChangedTable(schema, name, columns);
    }

    private ChangedBranch readBranch(ByteReader in) {
        Gtrid gtrid = Gtrid.readFrom(in);
        BranchId id = new BranchId(gtrid, in.readLong(), in.readInt());
        long place = in.readVar();
        String application = in.readString();
        long votedMs = in.readLong();
        int part = in.readCount(Integer.MAX_VALUE);
        boolean last = in.readBoolean();
        int count = in.readCount(in.remaining());
        List<ChangedRow> rows = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            rows.add(readRow(in));
        }
        return new ChangedBranch(id, place, application, votedMs, rows, part, last);
    }

    private ChangedRow readRow(ByteReader in) {
        int number = in.readCount(Integer.MAX_VALUE);
        if (number >= tables.size()) {
            throw new MalformedBytesException("a row in the redo file refers to table number " + number
                    + ", which the file has not" + " defined");
        }
        ChangedTable table = tables.get(number);
        int images = in.readByte();
        List<@Nullable String> before = readValues((images & 1) != 0, table, ChangedRow.values(), in);
        List<@Nullable String> after = readValues((images & 2) != 0, table, before, in);
        return new ChangedRow(table, before, after);
    }

    private static List<@Nullable String> readValues(
            boolean there, ChangedTable table, List<@Nullable String> before, ByteReader in) {
        @Nullable String[] values = new @Nullable String[there ? table.columns().size() : 0];
        for (int i = 0; i < values.length; i++) {
            int form = in.readByte();
            values[i] = switch (form) {
                case NULL -> null;
                case TEXT -> in.readString();
                case UNITS -> readUnits(in);
                case AS_BEFORE -> i < before.size() ? before.get(i) : null;
                default ->
                    throw new MalformedBytesException(
                            "a column value in the redo file has the unknown encoding " + form);
            };
        }
        return ChangedRow.values(values);
    }
}

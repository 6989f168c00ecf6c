package io.nemcon.xa.innodb.undo.model;

import io.nemcon.xa.innodb.undo.sql.SqlPieces;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A column of a watched table.
 *
 * @param position from 1 on, as the catalog counts
 * @param type as the catalog writes it: {@code varchar(50)}
 * @param dataType its first word
 * @param charset null if it holds no text
 * @param bytesMax of text and bytes; 0 for others
 * @param generated computed by the server, so that nobody writes it
 * @param stamped set to the time of each change by the server
 */
public record Column(
        String name,
        int position,
        String type,
        String dataType,
        @Nullable String charset,
        @Nullable String collation,
        long bytesMax,
        boolean nullable,
        boolean generated,
        boolean stamped,
        boolean autoIncrement) {

    private static final Set<String> BINARY =
            Set.of("binary", "varbinary", "tinyblob", "blob", "mediumblob", "longblob");

    private static final Set<String> GEOMETRIES = Set.of(
            "geometry",
            "point",
            "linestring",
            "polygon",
            "multipoint",
            "multilinestring",
            "multipolygon",
            "geometrycollection",
            "geomcollection");

    private static final int NAME_LENGTH_MAX = 64;

    boolean isText() {
        return charset != null;
    }

    public boolean isBinary() {
        return BINARY.contains(dataType);
    }

    public boolean isLong() {
        return dataType.endsWith("text") || dataType.endsWith("blob");
    }

    /** Name of the image table's column for the value before or after a change. */
    private String image(String which) {
        String full = which + name;
        return full.length() <= NAME_LENGTH_MAX ? full : which + position;
    }

    public String oldName() {
        return SqlPieces.name(image("old_"));
    }

    public String newName() {
        return SqlPieces.name(image("new_"));
    }

    /** The true name, where the image's had to be cut; else empty. */
    public String comment() {
        return image("old_").equals("old_" + name) ? "" : " COMMENT " + SqlPieces.text(name);
    }

    public String quoted() {
        return SqlPieces.name(name);
    }

    /** The type alone, without what a column of the application's table does by itself. */
    public String bareType() {
        return typed(type.replaceAll("/\\*.*?\\*/", "").strip());
    }

    /** A type for values of this column that takes no place in the row itself, for tables with many wide ones. */
    public String looseType() {
        boolean wide = dataType.equals("varchar") || dataType.equals("varbinary");
        if (!wide || bytesMax <= 255) {
            return bareType();
        }
        return typed(isText() ? "mediumtext" : "mediumblob");
    }

    /** The same as the catalog writes it. */
    public String bareTypeInCatalog(boolean loose) {
        boolean widened = loose && !looseType().equals(bareType());
        return widened ? isText() ? "mediumtext" : "mediumblob" : type;
    }

    /** The type of the first characters, or bytes, of this column. */
    String prefixType(int length) {
        return isText() ? typed("varchar(" + length + ")") : "varbinary(" + length + ")";
    }

    private String typed(String bare) {
        return isText() && !bare.toLowerCase(Locale.ROOT).contains("character set")
                ? bare + " CHARACTER SET " + charset + " COLLATE " + collation
                : bare;
    }

    /** Whether two values of this column are the same to the last byte; a collation takes different texts for equal. */
    public static String same(Column column, String one, String other) {
        if (column.isText()) {
            return "BINARY " + one + " <=> BINARY " + other;
        }
        boolean hasTwoZeros = column.dataType.equals("double") || column.dataType.equals("float");
        return one + " <=> " + other
                + (hasTwoZeros ? " AND CAST(" + one + " AS CHAR) <=> CAST(" + other + " AS CHAR)" : "");
    }

    /** A value for people, cut short; texts in one character set, for those of columns and of names don't mix. */
    public String shown(String value) {
        if (isText()) {
            return "LEFT(CONVERT(" + value + " USING utf8mb4), 60)";
        }
        if (dataType.equals("bit")) {
            return "CAST(" + value + " + 0 AS CHAR)";
        }
        return isBinary() || GEOMETRIES.contains(dataType)
                ? "CONCAT('0x', HEX(LEFT(" + value + ", 20)))"
                : "LEFT(" + value + ", 60)";
    }
}

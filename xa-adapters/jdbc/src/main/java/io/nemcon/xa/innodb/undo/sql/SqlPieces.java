package io.nemcon.xa.innodb.undo.sql;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Small pieces of MariaDB's SQL. */
public final class SqlPieces {

    /** Longest MESSAGE_TEXT that MySQL's SIGNAL accepts in strict mode. */
    public static final int MESSAGE_MAX = 128;

    private SqlPieces() {}

    /** An identifier, whatever it holds. */
    public static String name(String identifier) {
        return "`" + identifier.replace("`", "``") + "`";
    }

    /** A string, under any sql_mode: its text is read as bytes of UTF-8. */
    public static String text(String value) {
        boolean plain = value.chars().allMatch(c -> c >= ' ' && c < 127 && c != '\\');
        if (plain) {
            return "'" + value.replace("'", "''") + "'";
        }
        byte[] bytes = value.getBytes(java.nio.charset.StandardCharsets.UTF_8);
        return "_utf8mb4 X'" + java.util.HexFormat.of().formatHex(bytes) + "'";
    }

    /** A literal for MESSAGE_TEXT: in ASCII, and no longer than MySQL allows. */
    public static String message(String text) {
        String plain = text.replaceAll("[^\\x20-\\x5b\\x5d-\\x7e]", "?");
        return text(plain.substring(0, Math.min(plain.length(), MESSAGE_MAX)));
    }

    public static <T> String join(List<T> items, String between, Function<T, String> each) {
        return items.stream().map(each).collect(Collectors.joining(between));
    }

    /** Each line moved to the right. */
    public static String indented(int blanks, String lines) {
        return lines.stripTrailing().indent(blanks).stripTrailing();
    }
}

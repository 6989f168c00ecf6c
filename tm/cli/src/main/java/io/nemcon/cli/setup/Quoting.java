package io.nemcon.cli.setup;

import io.nemcon.core.text.Shell;
import java.nio.file.Path;
import java.util.HexFormat;

/** Writes a user's text so that the program that reads it gets the same text. */
final class Quoting {

    private Quoting() {}

    /** Returns a line of a properties file. It is in ASCII, because programs differ in the encoding they assume. */
    static String property(String key, String value) {
        StringBuilder line = new StringBuilder(key).append('=');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c == '\\') {
                line.append("\\\\");
            } else if (c < ' ' || c > '~') {
                line.append("\\u").append(HexFormat.of().toHexDigits(c));
            } else {
                line.append(c);
            }
        }
        return line.append('\n').toString();
    }

    /** Returns a path as one word of a shell's command. */
    static String shell(Path path) {
        return Shell.quote(path.toString());
    }

    /** @throws IllegalArgumentException if the value of this option has a control character */
    static String requireOneLine(String option, String value) {
        if (value.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(option + " must not contain line breaks or other control characters");
        }
        return value;
    }
}

package io.nemcon.core.text;

/** Writes parts of commands that users copy into a shell. */
public final class Shell {

    private Shell() {}

    /** Returns the text as one word. */
    public static String quote(String text) {
        return text.matches("[\\w./,@:+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}

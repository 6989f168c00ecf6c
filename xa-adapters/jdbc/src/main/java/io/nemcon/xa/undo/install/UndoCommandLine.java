package io.nemcon.xa.undo.install;

import io.nemcon.agent.JdbcPasswords;

/** The command that installs an undo log, for messages, so that it can be copied from there. */
public final class UndoCommandLine {

    /** The command without a URL, as adapters write it. */
    public static final String INSTALL = "nemcon undo install";

    private UndoCommandLine() {}

    /** Adds the database's URL, with passwords masked, to each {@link #INSTALL} in the text. */
    public static String addressed(String message, String url) {
        return message.replace(INSTALL, INSTALL + " --url " + quoted(JdbcPasswords.masked(url)));
    }

    private static String quoted(String text) {
        return text.matches("[\\w:/.,@-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}

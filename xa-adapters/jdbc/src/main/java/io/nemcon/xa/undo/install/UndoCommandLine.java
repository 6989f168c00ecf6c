package io.nemcon.xa.undo.install;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.core.text.Shell;

/** Formats the command that installs an undo log, so that users can copy it from error messages. */
public final class UndoCommandLine {

    /** The command without a URL, as adapters write it. */
    public static final String INSTALL = "nemcon undo install";

    private UndoCommandLine() {}

    /** Adds the database's URL, with passwords masked, to each {@link #INSTALL} in the text. */
    public static String addressed(String message, String url) {
        return message.replace(INSTALL, INSTALL + " --url " + Shell.quote(JdbcPasswords.masked(url)));
    }
}

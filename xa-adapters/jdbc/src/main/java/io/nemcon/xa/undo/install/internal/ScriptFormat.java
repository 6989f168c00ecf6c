package io.nemcon.xa.undo.install.internal;

/** What the command-line client of one kind of database needs in a script. Found by {@link java.util.ServiceLoader}. */
public interface ScriptFormat {
    /** Whether databases with this JDBC URL are of this kind. */
    boolean accepts(String url);

    /** Returns the statements with what has to come before and after them. */
    default String frame(String statements) {
        return statements;
    }

    /** Whether a statement that contains semicolons needs a {@code DELIMITER} of its own. */
    default boolean endsStatementsAtEachSemicolon() {
        return false;
    }
}

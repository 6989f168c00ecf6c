package io.nemcon.xa.innodb.work;

import io.nemcon.xa.text.SqlText;
import io.nemcon.xa.text.Tokens;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Classifies statements of MySQL and MariaDB by what they do to a transaction. Some are known to end it, and some are
 * known not to. All others, such as {@code CALL} and {@code EXECUTE}, may end it, and the caller has to allow for that.
 */
public final class InnoDbStatements {

    /** Triggers and stored functions cannot end a transaction, so these statements cannot either. */
    private static final Set<String> HARMLESS = Set.of("""
            select with values table insert update delete replace do show explain describe desc use savepoint release
            prepare deallocate""".split("\\s"));

    private static final Set<String> COMMITTING = Set.of("""
            alter truncate rename lock start grant revoke optimize repair check flush install uninstall""".split("\\s"));

    /** Parts of the names with which SET does more than set a variable. */
    private static final List<String> MORE_THAN_SET =
            List.of("autocommit", "password", "statement", "role", "resource", "persist");

    private InnoDbStatements() {}

    /** Returns the command by which this statement is known to commit implicitly; empty if there is none. */
    public static String endingCommand(SqlText statement) {
        Tokens tokens = statement.tokens();
        int second = statement.start() + 1;
        if (statement.beginsWith("set")) {
            return turnsAutoCommitOn(tokens) ? "SET AUTOCOMMIT" : "";
        }
        boolean commits = switch (statement.firstWord()) {
            case "create", "drop" -> !isAboutTemporaryTable(statement) && !tokens.is(second, "prepare");
            case "begin" -> !tokens.isWord(second) || tokens.is(second, "work");
            case "analyze" -> tokens.isAny(tokens.skip(second, "local", "no_write_to_binlog"), "table", "tables");
            default -> COMMITTING.contains(statement.firstWord());
        };
        return commits ? statement.firstWord().toUpperCase(Locale.ROOT) : "";
    }

    /** Whether this statement, which changes the schema, creates or drops a temporary table. */
    public static boolean isAboutTemporaryTable(SqlText definition) {
        Tokens tokens = definition.tokens();
        return tokens.is(tokens.skip(definition.start() + 1, "or", "replace"), "temporary");
    }

    private static boolean turnsAutoCommitOn(Tokens tokens) {
        for (int at = tokens.find(0, "set"); at < tokens.size(); at = tokens.find(at + 1, ",")) {
            int name = tokens.skip(at + 1, "session", "local", "@@session", "@@local", ".");
            if ((tokens.is(name, "@@autocommit") || tokens.lowerCaseName(name).equals("autocommit"))
                    && tokens.isAny(name + 1, "=", ":=")
                    && tokens.isAny(name + 2, "1", "on", "true")) {
                return true;
            }
        }
        return false;
    }

    /** Whether the text proves that it leaves the transaction open, unless it fails with a deadlock. */
    public static boolean cannotEnd(SqlText text) {
        Tokens tokens = text.tokens();
        boolean isLabel = tokens.is(text.start() + 1, ":");
        if (text.isSeveral() || !tokens.isCertain() || isLabel) {
            return false;
        }
        return switch (text.firstWord()) {
            case "set" -> onlyTurnsAutoCommitOff(text) || onlySetsVariables(tokens);
            case "rollback" -> text.endingCommand().isEmpty();
            default -> HARMLESS.contains(text.firstWord());
        };
    }

    private static boolean onlyTurnsAutoCommitOff(SqlText text) {
        Tokens tokens = text.tokens();
        return text.beginsWith("set", "autocommit", "=")
                && tokens.isAny(text.start() + 3, "0", "off", "false")
                && text.start() + 4 == tokens.size();
    }

    private static boolean onlySetsVariables(Tokens tokens) {
        for (int at = 0; at < tokens.size(); at++) {
            if (MORE_THAN_SET.stream().anyMatch(tokens.lowerCaseName(at)::contains)) {
                return false;
            }
        }
        return true;
    }
}

package io.nemcon.xa.handle;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The SQL of a call, with what its text shows before it runs. Not a parser: when in doubt a statement writes, and one
 * that ends the transaction unseen is noticed by the adapter after it ran.
 *
 * @param onlyReads whether it is certainly nothing but a read
 * @param mayEnd whether it may end the transaction although {@link AllowedStatements} let it pass
 */
public record SqlText(String sql, boolean onlyReads, boolean mayEnd) {

    /** Work without SQL of the application, which only reads. */
    static final SqlText READ = new SqlText("", true, false);

    /** Work without SQL of the application, which may write. */
    static final SqlText NONE = new SqlText("", false, false);

    private static final Pattern READS = caseless("(?:select|with|values|show|table|set\\s+transaction)\\b");

    /**
     * Words with which a SELECT does more than read: locks, data-changing WITH, sequences, messages, a second
     * statement.
     */
    private static final Pattern MORE_THAN_READS =
            caseless("\\b(?:for|into|insert|update|delete|merge|nextval|setval|lock)\\b|notify|advisory|;");

    private static final Pattern ENDS_TRANSACTION = caseless(
            "(?:commit|rollback(?!\\s+(?:work\\s+|transaction\\s+)?to\\b)" + "|prepare\\s+(?:transaction|commit))\\b");

    /** Words that end a transaction in some database. Text without any of them can't hide an end. */
    private static final String[] ENDING_WORDS = {"commit", "abort", "end", "rollback", "prepare"};

    /** Their first letters. Most statements begin with another one, and need no pattern. */
    private static final String ENDING_INITIALS = "crpCRP";

    private static final Pattern BEGINNING = Pattern.compile("[A-Za-z_]+(?: +[A-Za-z_]+){0,2}");

    public static SqlText of(String sql) {
        return new SqlText(sql, onlyReads(sql), mayEnd(sql));
    }

    /** The same text for a call that writes, such as {@code executeUpdate}. */
    SqlText thatWrites() {
        return onlyReads ? new SqlText(sql, false, mayEnd) : this;
    }

    /** The first word, in lower case; empty if there is none. */
    public String firstWord() {
        return firstWord(sql, 0);
    }

    /** Whether it may hold more than one statement. */
    public boolean isSeveral() {
        return hasSeveral(sql);
    }

    private static boolean onlyReads(String sql) {
        int start = SqlScript.startOf(sql, 0);
        return READS.matcher(sql).region(start, sql.length()).lookingAt()
                && !MORE_THAN_READS.matcher(sql).region(start, sql.length()).find();
    }

    /**
     * Whether an end of the transaction may be hidden in the text. A single statement that begins with a word hides
     * none, since {@link AllowedStatements} checks that word.
     */
    private static boolean mayEnd(String sql) {
        int start = 0;
        while (start < sql.length() && Character.isWhitespace(sql.charAt(start))) {
            start++;
        }
        boolean plain = start == sql.length() || Character.isLetter(sql.charAt(start)) && !hasSeveral(sql);
        return !plain && SqlScript.hasWord(sql, start, sql.length(), ENDING_WORDS);
    }

    /** Whether anything but blanks follows the first semicolon, even if that is quoted. */
    public static boolean hasSeveral(String sql) {
        int at = sql.indexOf(';');
        do {
            at++;
        } while (at > 0 && at < sql.length() && Character.isWhitespace(sql.charAt(at)));
        return at > 0 && at < sql.length();
    }

    /** The first word of the statement that begins here, in lower case; empty if there is none. */
    public static String firstWord(String sql, int from) {
        int start = SqlScript.startOf(sql, from);
        int end = start;
        while (end < sql.length() && Character.isLetter(sql.charAt(end))) {
            end++;
        }
        return sql.substring(start, end).toLowerCase(Locale.ROOT);
    }

    /** Returns the command by which the statement that begins here would end the transaction, or null. */
    public static @Nullable String endOfTransaction(String sql, int from) {
        int start = SqlScript.startOf(sql, from);
        if (start == sql.length() || ENDING_INITIALS.indexOf(sql.charAt(start)) < 0) {
            return null;
        }
        Matcher ending = ENDS_TRANSACTION.matcher(sql).region(start, sql.length());
        return ending.lookingAt() ? ending.group().toUpperCase(Locale.ROOT) : null;
    }

    /** The first words, for messages. Leaves out values, which may be secret. */
    public String beginning() {
        Matcher words = BEGINNING.matcher(sql).region(SqlScript.startOf(sql, 0), sql.length());
        return words.lookingAt() ? "the statement '" + words.group() + " ...'" : "a statement";
    }

    private static Pattern caseless(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }
}

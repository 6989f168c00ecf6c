package io.nemcon.xa.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The SQL of a call, or one of its statements, with what its text shows before it runs. A text is split into tokens once,
 * and each fact is derived from them when it is first needed. This is no parser: in doubt a statement may write, and a
 * statement that ends the transaction unseen is noticed by the adapter after it ran. Thread-safe.
 */
public final class SqlText {

    /** Work without SQL of the application, which only reads. */
    public static final SqlText READ = new SqlText("", Tokens.of("", SqlDialect.STANDARD), true);

    /** Work without SQL of the application, which may write. */
    public static final SqlText NONE = new SqlText("", READ.tokens, false);

    private static final TextCache CACHE = new TextCache();

    private static final Fact<Boolean> PLAIN_READ = new Fact<>(Reads::isPlain);
    private static final Fact<Boolean> CHANGES_ROWS = new Fact<>(RowChanges::in);
    private static final Fact<List<SqlText>> STATEMENTS = new Fact<>(SqlText::split);

    private static final String[] ENDING_WORDS = {"commit", "abort", "end", "rollback", "prepare"};

    /** Something that is derived from a text alone. Keep each in a constant, since texts remember it by its identity. */
    public record Fact<T>(Function<SqlText, T> derivation) {}

    /** A list of the facts that were derived. Threads that race derive a fact twice, with the same result. */
    private record Known(
            Fact<?> fact, Object value, @Nullable Known others) {}

    private final String sql;
    private final Tokens tokens;
    private final int start;
    private final String firstWord;
    private final boolean several;
    private final boolean onlyReads;

    private volatile @Nullable Known known;

    /** @param onlyReads null to let the text decide */
    private SqlText(String sql, Tokens tokens, @Nullable Boolean onlyReads) {
        this.sql = sql;
        this.tokens = tokens;
        this.start = tokens.skip(0, ";", "(", "{", "?", "=");
        this.firstWord = tokens.word(start);
        this.several = tokens.skip(tokens.find(start, ";"), ";") < tokens.size();
        this.onlyReads = onlyReads == null ? !several && Reads.looksLikeRead(tokens, start) : onlyReads;
    }

    /** Reads a text in a known dialect. For the text of an application use {@link SqlDialect#read}. */
    public static SqlText of(String sql, SqlDialect dialect) {
        return CACHE.get(sql, dialect);
    }

    static SqlText read(String sql, SqlDialect dialect) {
        return new SqlText(sql, Tokens.of(sql, dialect), null);
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // a value is stored only with the fact that derived it
    public <T> T get(Fact<T> fact) {
        for (Known one = known; one != null; one = one.others()) {
            if (one.fact() == fact) {
                return (T) one.value();
            }
        }
        T value = fact.derivation().apply(this);
        known = new Known(fact, value, known);
        return value;
    }

    public String sql() {
        return sql;
    }

    /** Whether this stands for work without SQL, such as that of an updatable result set. */
    public boolean isEmpty() {
        return sql.isEmpty();
    }

    public Tokens tokens() {
        return tokens;
    }

    /** Whether a setting of the session may change how it is read; see {@link SqlDialect#read}. */
    public boolean mayDependOnSession() {
        return tokens.hasBackslashBeforeQuote();
    }

    /** The position of the first word, which may follow brackets or the beginning of a JDBC escape. */
    public int start() {
        return start;
    }

    /** The first word in lower case; empty if there is none. */
    public String firstWord() {
        return firstWord;
    }

    /** Whether these keywords are its first ones. */
    public boolean beginsWith(String... words) {
        return tokens.are(start, words);
    }

    /** Whether it has more than one statement, even if they are those of one block. */
    public boolean isSeveral() {
        return several;
    }

    /** Whether it is one query with no sign of a write or a lock. A function that it calls may write all the same. */
    public boolean onlyReads() {
        return onlyReads;
    }

    /** Whether the text is certainly nothing but a read: it does not even call a function that could write. */
    public boolean isPlainRead() {
        return get(PLAIN_READ);
    }

    /** Whether it may change rows, or calls a procedure. Neither a row lock nor a schema change counts. */
    public boolean changesRows() {
        return !onlyReads && (isEmpty() || get(CHANGES_ROWS));
    }

    /** Whether it begins with a statement that changes the schema. */
    public boolean isDefinition() {
        return switch (firstWord) {
            case "create", "drop", "rename" -> true;
            case "alter" -> !changesOnlySession();
            default -> false;
        };
    }

    /** Whether it is Oracle's way to change a setting, which commits nothing although it begins like a schema change. */
    public boolean changesOnlySession() {
        return beginsWith("alter", "session");
    }

    /** The same text for a call that writes, such as {@code executeUpdate}. */
    public SqlText thatWrites() {
        return onlyReads ? new SqlText(sql, tokens, false) : this;
    }

    /** Its statements, of which there is at least one. A block is not split, and includes all that follows it. */
    public List<SqlText> statements() {
        return several ? get(STATEMENTS) : List.of(this);
    }

    private static List<SqlText> split(SqlText text) {
        List<SqlText> statements = new ArrayList<>();
        Tokens all = text.tokens;
        int from = all.skip(0, ";");
        while (from < all.size()) {
            int semicolon = all.find(from, ";");
            int end = opensBlock(all.slice(from, semicolon)) ? all.size() : semicolon;
            Tokens statement = all.slice(from, end);
            statements.add(new SqlText(statement.text(), statement, null));
            from = all.skip(end, ";");
        }
        return List.copyOf(statements);
    }

    /** Whether semicolons may follow inside this statement, because it is a block or defines a routine with one. */
    private static boolean opensBlock(Tokens head) {
        return head.is(0, "create")
                ? head.hasAny("begin")
                : head.hasSequence("begin", "atomic") || head.hasSequence("begin", "not");
    }

    /** Returns the standard command by which its first statement ends the transaction; empty if there is none. */
    public String endingCommand() {
        boolean ends = switch (firstWord) {
            case "commit" -> true;
            case "rollback" -> !tokens.is(tokens.skip(start + 1, "work", "transaction"), "to");
            case "prepare" -> tokens.isAny(start + 1, "transaction", "commit");
            default -> false;
        };
        if (!ends) {
            return "";
        }
        String command = firstWord.equals("prepare") ? "prepare " + tokens.word(start + 1) : firstWord;
        return command.toUpperCase(Locale.ROOT);
    }

    /** Whether it may end the transaction by another command than its first word. */
    public boolean mayEnd() {
        if (!tokens.isComplete()) {
            return true;
        }
        boolean hasFurtherStatements = several || tokens.dialect().has(SqlDialect.Rule.OPTIONAL_SEMICOLONS);
        return (hasFurtherStatements || !tokens.isCertain()) && tokens.hasAny(ENDING_WORDS);
    }

    /** The first words, for messages. Leaves out values, which may be secret. */
    public String beginning() {
        List<String> words = new ArrayList<>();
        for (int at = start; at < start + 3 && isKeywordOrName(at); at++) {
            words.add(tokens.text(at));
        }
        return words.isEmpty() ? "a statement" : "the statement '" + String.join(" ", words) + " ...'";
    }

    private boolean isKeywordOrName(int at) {
        return tokens.isWord(at) && Character.isLetter(tokens.text(at).charAt(0));
    }
}

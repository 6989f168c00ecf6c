package io.nemcon.xa.text;

import java.util.Set;

/** Recognizes queries. A write that is taken for a read breaks atomicity, so in doubt a statement is none. */
final class Reads {

    /** Words with which a query locks rows, stores its result, or has a statement that changes rows. */
    private static final String[] MORE_THAN_READS = {"for", "into", "lock", "insert", "update", "delete"};

    /** SQL Server runs a statement that follows a query without a semicolon. These words are reserved there. */
    private static final String[] FURTHER_STATEMENTS =
            "merge truncate exec execute create alter drop grant revoke deny commit rollback save bulk".split(" ");

    /** Words that call no function, even with a bracket behind them. */
    private static final Set<String> KEYWORDS = Set.of("""
            select from where and or not xor in exists any all some as on join using union except intersect distinct
            having by when then else case between like is over values limit offset interval with recursive set show
            div mod""".split("\\s"));

    /** Functions of the server that change nothing, and that no stored function can replace. */
    private static final Set<String> FUNCTIONS = Set.of("""
            count sum min max avg group_concat coalesce ifnull nullif if greatest least concat concat_ws lower upper
            lcase ucase trim ltrim rtrim substring substr left right length char_length character_length locate instr
            lpad rpad hex unhex md5 sha1 sha2 abs ceil ceiling floor round truncate mod sign pow power sqrt cast
            convert date time year month day hour minute second now curdate utc_timestamp unix_timestamp
            from_unixtime date_add date_sub datediff timestampdiff timestampadd date_format str_to_date extract
            json_value json_extract json_query json_unquote json_object json_array row_number rank dense_rank lag
            lead first_value last_value ntile connection_id database version bit_and bit_or stddev variance""".split("\\s"));

    private Reads() {}

    /** See {@link SqlText#onlyReads}. The tokens are those of one statement. */
    static boolean looksLikeRead(Tokens tokens, int start) {
        boolean begins = tokens.isAny(start, "select", "with", "values", "show", "table")
                || tokens.are(start, "set", "transaction");
        if (!begins || doesMore(tokens) || tokens.hasAny("merge", "nextval")) {
            return false;
        }
        for (int bracket = tokens.find(0, "("); bracket < tokens.size(); bracket = tokens.find(bracket + 1, "(")) {
            if (hasEffect(tokens.lowerCaseName(bracket - 1))) {
                return false;
            }
        }
        return true;
    }

    /** The functions for sequences, messages and advisory locks. */
    private static boolean hasEffect(String name) {
        return name.equals("nextval") || name.equals("setval") || name.contains("notify") || name.contains("advisory");
    }

    /** See {@link SqlText#isPlainRead}. */
    static boolean isPlain(SqlText text) {
        Tokens tokens = text.tokens();
        if (!tokens.isAny(text.start(), "select", "with", "values", "show")
                || text.isSeveral()
                || doesMore(tokens)
                || tokens.hasAny("procedure", "next", "replace", ":=")) {
            return false;
        }
        for (int bracket = tokens.find(0, "("); bracket < tokens.size(); bracket = tokens.find(bracket + 1, "(")) {
            if (tokens.isName(bracket - 1) && !isHarmless(tokens, bracket - 1)) {
                return false;
            }
        }
        return true;
    }

    private static boolean doesMore(Tokens tokens) {
        return !tokens.isCertain()
                || tokens.hasAny(MORE_THAN_READS)
                || (tokens.dialect().has(SqlDialect.Rule.OPTIONAL_SEMICOLONS) && tokens.hasAny(FURTHER_STATEMENTS));
    }

    /** In MySQL a space between the name and the bracket can select a stored function of the same name. */
    private static boolean isHarmless(Tokens tokens, int at) {
        String word = tokens.word(at);
        return !tokens.is(at - 1, ".")
                && (KEYWORDS.contains(word) || (FUNCTIONS.contains(word) && tokens.touchesNext(at)));
    }
}

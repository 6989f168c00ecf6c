package io.nemcon.xa.handle;

import java.util.regex.Pattern;

/** What the text of a statement does to the database's own locks. Not a parser: what a routine does is not seen. */
enum LockUse {
    NONE,

    /** A query that locks rows for a later write. */
    LOCKS_ROWS,

    /** Releases a lock that belongs to the session. */
    RELEASES,

    /** Begins a transaction, which holds row locks although JDBC's auto-commit mode is on. */
    BEGINS,

    /** Ends such a transaction. */
    ENDS;

    private static final Pattern QUOTED_OR_COMMENT = Pattern.compile("(?s)'(?:[^'\\\\]++|\\\\.)*+'|'[^']*+'"
            + "|\"[^\"]*+\"|`[^`]*+`|\\$(\\w*+)\\$.*?\\$\\1\\$|(?:--|#\\s)[^\\n]*+|/\\*.*?\\*/");

    private static final Pattern RELEASE =
            caseless("\\b(?:release_lock|release_all_locks|pg_advisory_unlock(?:_all)?)\\s*+\\(");

    private static final Pattern FOR_UPDATE = caseless("\\bfor\\s++(?:no\\s++key\\s++)?update\\b");

    /** In undo mode such a query locks only in order to wait for a decision. */
    private static final Pattern WAITS_FOR_DECISION = caseless("\\bnemcon_locked\\b|\\bnemcon\\W++decided\\b");

    private static final Pattern BEGIN = caseless("(?:^|;)\\s*+(?:begin\\b(?!\\s++(?:not|atomic)\\b)"
            + "|start\\s++transaction\\b|xa\\s++(?:start|begin)\\b"
            + "|set\\s[^;]{0,20}autocommit\\W++(?:0|off|false)\\b)");

    private static final Pattern END =
            caseless("(?:^|;)\\s*+(?:xa\\s++)?(?:commit|rollback|end)(?:\\s++(?:work|transaction))?[\\s;]*+$");

    private static final TextCache<LockUse> ANALYZED = new TextCache<>(LockUse::analyze);

    static LockUse of(String sql) {
        return ANALYZED.get(sql);
    }

    private static LockUse analyze(String sql) {
        if (!SqlScript.hasWord(
                sql,
                0,
                sql.length(),
                "for",
                "release_lock",
                "release_all_locks",
                "pg_advisory_unlock",
                "pg_advisory_unlock_all",
                "begin",
                "start",
                "autocommit",
                "commit",
                "rollback",
                "end")) {
            return NONE;
        }
        String first = SqlText.firstWord(sql, 0);
        if (RowChanges.isDefinition(sql)) {
            return NONE;
        }
        String code = QUOTED_OR_COMMENT.matcher(sql).replaceAll(" ");
        if (RELEASE.matcher(code).find()) {
            return RELEASES;
        }
        if (END.matcher(code).find()) {
            return ENDS;
        }
        if (BEGIN.matcher(code).find()) {
            return BEGINS;
        }
        boolean locks = (first.equals("select") || first.equals("with"))
                && FOR_UPDATE.matcher(code).find()
                && !RowChanges.in(sql)
                && !WAITS_FOR_DECISION.matcher(sql).find();
        return locks ? LOCKS_ROWS : NONE;
    }

    private static Pattern caseless(String regex) {
        return Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
    }
}

package io.nemcon.xa.diagnosis;

import io.nemcon.agent.JdbcPasswords;

/**
 * Result of one check. Immutable.
 *
 * @param check the check's name, two or three words
 * @param words what was found, with the figures
 * @param fix the exact statement or setting that fixes it; empty if nothing has to be fixed
 * @param unableToPrepare whether a database that stays like this cannot take part by two phases at all
 */
public record Finding(String check, Verdict verdict, String words, String mend, boolean unableToPrepare) {

    /** A finding that does not rule out two-phase commit. */
    public Finding(String check, Verdict verdict, String words, String mend) {
        this(check, verdict, words, mend, false);
    }

    public Finding {
        words = JdbcPasswords.masked(words);
    }

    /** Severity of a finding. */
    public enum Verdict {
        OK,
        /** The database can take part; an operator should know this. */
        NOTE,
        /** The database cannot take part safely before this is fixed. */
        PROBLEM,
        /** Not checked, because of an earlier finding or for lack of time. */
        SKIPPED
    }

    public static Finding ok(String check, String message) {
        return new Finding(check, Verdict.OK, message, "");
    }

    public static Finding note(String check, String message, String fix) {
        return new Finding(check, Verdict.NOTE, message, fix);
    }

    public static Finding problem(String check, String message, String fix) {
        return new Finding(check, Verdict.PROBLEM, message, fix);
    }

    /** A problem with the database itself, not with the login, the rights or the URL. */
    public static Finding unableToPrepare(String check, String message, String fix) {
        return new Finding(check, Verdict.PROBLEM, message, fix, true);
    }

    public static Finding skipped(String check, String why) {
        return new Finding(check, Verdict.SKIPPED, why, "");
    }

    /** The finding in one line, with what to do about it. */
    public String sentence() {
        return check + ": " + words + (mend.isEmpty() ? "" : "; to fix it: " + mend);
    }
}

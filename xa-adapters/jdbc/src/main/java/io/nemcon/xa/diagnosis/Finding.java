package io.nemcon.xa.diagnosis;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.client.risk.RiskKind;
import org.jspecify.annotations.Nullable;

/**
 * Result of one check. Immutable.
 *
 * @param check the check's name, two or three words
 * @param words what was found, with the figures
 * @param fix the exact statement or setting that fixes it; empty if nothing has to be fixed
 * @param unableToPrepare whether a database that stays like this cannot take part by two phases at all
 * @param risk what an application would report for it, or could not check; null if it corresponds to no risk
 */
public record Finding(
        String check,
        Verdict verdict,
        String words,
        String mend,
        boolean unableToPrepare,
        @Nullable RiskKind risk) {

    /** A finding that corresponds to no risk. */
    public Finding(String check, Verdict verdict, String words, String mend, boolean unableToPrepare) {
        this(check, verdict, words, mend, unableToPrepare, null);
    }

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

    /** A note on something that an application reports as a risk. */
    public static Finding risk(RiskKind kind, String check, String message, String fix) {
        return note(check, message, fix).withRisk(kind);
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
        return check + ": " + wordsAndFix();
    }

    /** Like {@link #sentence}, without the check's name. */
    public String wordsAndFix() {
        return words + (mend.isEmpty() ? "" : "; to fix it: " + mend);
    }

    /** A copy that corresponds to this risk, or to none. */
    public Finding withRisk(@Nullable RiskKind kind) {
        return new Finding(check, verdict, words, mend, unableToPrepare, kind);
    }
}

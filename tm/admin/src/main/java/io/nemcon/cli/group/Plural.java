package io.nemcon.cli.group;

/** Writes a number with the words that agree with it. */
public final class Plural {

    private Plural() {}

    /** For example, {@code of(1, "table is", "tables are")} returns "1 table is". */
    public static String of(long count, String singular, String plural) {
        return count + " " + (count == 1 ? singular : plural);
    }
}

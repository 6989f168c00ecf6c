package io.nemcon.client.outbox.internal;

import io.nemcon.core.id.ResourceName;

/**
 * Names the owner of a row of the outbox table. Immutable.
 *
 * <p>The tag is the beginning of the column {@code headers}. It has no equals sign, so earlier releases skip it. A
 * column of its own would need {@code ALTER TABLE}, which the application's user may not be allowed to run, stops undo
 * mode until its triggers are installed again, and stops the subscribers of a PostgreSQL publication.
 *
 * @param name empty for a row without a tag
 * @param exclusive whether only the owner's delivery may take the row. Otherwise the sender did not know who delivers
 *     its messages, and the name is that of its data source
 */
public record OwnerTag(String name, boolean exclusive) {

    /** A row of an earlier release, or of a data source without a name. */
    public static final OwnerTag NONE = new OwnerTag("", false);

    private static final String EXCLUSIVE = "owner:";
    private static final String ADOPTABLE = "sender:";
    private static final String END = "&";

    /** Stands for {@link #NONE} in the results of {@link #sql}, because H2 may treat an empty text as NULL. */
    private static final String UNTAGGED = "none";

    /** Maximum number of characters of a tag. */
    static final int LENGTH_MAX = ADOPTABLE.length() + ResourceName.LENGTH_MAX + END.length();

    /** A name needs no quoting in SQL, which {@link #literal} relies on. */
    public OwnerTag {
        if (exclusive || !name.isEmpty()) {
            requireName(name);
        }
    }

    /** @throws IllegalArgumentException if this is not a valid name of an owner */
    public static String requireName(String name) {
        try {
            return new ResourceName(name).value();
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(
                    "the owner of an outbox must be named by 1 to " + ResourceName.LENGTH_MAX
                            + " of the characters a-z A-Z 0-9 . _ -, but is '" + name + "'",
                    wrong);
        }
    }

    /** Returns the text that precedes the headers. */
    String prefix() {
        return name.isEmpty() ? "" : (exclusive ? EXCLUSIVE : ADOPTABLE) + name + END;
    }

    /** Returns the SQL literal that {@link #sql} equals for rows with this tag. */
    public String literal() {
        return "'" + (name.isEmpty() ? UNTAGGED : prefix()) + "'";
    }

    /** Returns an SQL expression for the tag in this column, whose value {@link #parse} accepts. */
    public static String sql(String headers) {
        return "CASE WHEN " + isExclusiveSql(headers) + " OR " + headers + " LIKE '" + ADOPTABLE + "%' THEN LEFT(LEFT("
                + headers + ", " + LENGTH_MAX + "), POSITION('" + END + "' IN " + headers + ")) ELSE '" + UNTAGGED
                + "' END";
    }

    /** Returns an SQL expression for this column without its tag, which it must have. */
    public static String withoutTagSql(String headers) {
        return "SUBSTRING(" + headers + " FROM POSITION('" + END + "' IN " + headers + ") + 1)";
    }

    /** Returns an SQL condition that holds if the tag in this column is exclusive. */
    public static String isExclusiveSql(String headers) {
        return headers + " LIKE '" + EXCLUSIVE + "%'";
    }

    /** Returns the tag at the beginning of a row's headers. No header looks like one, because colons are encoded. */
    public static OwnerTag parse(String headers) {
        boolean exclusive = headers.startsWith(EXCLUSIVE);
        int end = headers.indexOf(END);
        if (end < 0 || !(exclusive || headers.startsWith(ADOPTABLE))) {
            return NONE;
        }
        return new OwnerTag(headers.substring((exclusive ? EXCLUSIVE : ADOPTABLE).length(), end), exclusive);
    }
}

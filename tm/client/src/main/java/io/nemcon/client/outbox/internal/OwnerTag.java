package io.nemcon.client.outbox.internal;

import io.nemcon.core.id.ResourceName;

/**
 * Names the owner of a row of the outbox table. Immutable.
 *
 * <p>The tag is the beginning of the column {@code headers}. It has no equals sign, so earlier releases skip it. A
 * column of its own would need {@code ALTER TABLE}, which the application's user may not be allowed to run, stops undo
 * mode until its triggers are installed again, and stops the subscribers of a PostgreSQL publication.
 *
 * <p>The owner {@code shop@orders} is written as {@code owner:orders&shop@&}. A release that knows no applications reads
 * that as the owner {@code orders}, and so delivers these rows in order with its own.
 *
 * @param name a plain name, or {@code APPLICATION@RESOURCE}; empty for a row without a tag
 * @param exclusive whether the sender has chosen the owner, or has a delivery. Otherwise the row may also be taken by a
 *     delivery that names its resource as an owner, as a standalone agent does
 */
public record OwnerTag(String name, boolean exclusive) {

    /** A row of an earlier release, or of a data source without a name. */
    public static final OwnerTag NONE = new OwnerTag("", false);

    private static final String EXCLUSIVE = "owner:";
    private static final String SHARED = "sender:";
    private static final String END = "&";
    private static final String AT = "@";

    /** Stands for {@link #NONE} in the results of {@link #sql}, because H2 may treat an empty text as NULL. */
    private static final String UNTAGGED = "none";

    /** Maximum number of characters of a tag. */
    static final int LENGTH_MAX = SHARED.length() + 2 * (ResourceName.LENGTH_MAX + END.length()) + AT.length();

    /** A name needs no quoting in SQL, which {@link #literal} relies on. */
    public OwnerTag {
        if (exclusive || !name.isEmpty()) {
            requireName(name);
        }
    }

    /** @throws IllegalArgumentException if this is not a valid name of an owner */
    public static String requireName(String name) {
        try {
            for (String part : name.split(AT, 2)) {
                var unused = new ResourceName(part);
            }
            return name;
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(
                    "the owner of an outbox must be named by 1 to " + ResourceName.LENGTH_MAX
                            + " of the characters a-z A-Z 0-9 . _ -, or by two such names as in shop@orders, but is '"
                            + name + "'",
                    wrong);
        }
    }

    /** Returns the default owner. An application's name that has to be altered gets a hash, so that it stays distinct. */
    public static String defaultName(String application, String resource) {
        String plain = application.replaceAll("[^a-zA-Z0-9._-]", "-");
        if (plain.equals(application) && plain.length() <= ResourceName.LENGTH_MAX) {
            return plain + AT + resource;
        }
        String hash = "-" + Integer.toHexString(application.hashCode());
        return plain.substring(0, Math.min(plain.length(), ResourceName.LENGTH_MAX - hash.length()))
                + hash
                + AT
                + resource;
    }

    /** Returns the resource of {@code APPLICATION@RESOURCE}, and a plain name as it is. */
    public static String withoutApplication(String name) {
        return name.substring(name.indexOf(AT) + 1);
    }

    /** Returns the text that precedes the headers. */
    String prefix() {
        if (name.isEmpty()) {
            return "";
        }
        String application = name.substring(0, name.indexOf(AT) + 1);
        return (exclusive ? EXCLUSIVE : SHARED)
                + withoutApplication(name)
                + END
                + (application.isEmpty() ? "" : application + END);
    }

    /** Returns the SQL literal that {@link #sql} equals for rows with this tag. */
    public String literal() {
        return "'" + (name.isEmpty() ? UNTAGGED : prefix()) + "'";
    }

    /** Returns an SQL condition that holds for rows with this tag, whatever application follows it. */
    public String beginsSql(String headers) {
        return "LEFT(" + headers + ", " + prefix().length() + ") = " + literal();
    }

    /** Returns an SQL expression for the tag in this column, whose value {@link #parse} accepts. */
    public static String sql(String headers) {
        return "CASE WHEN " + headers + " LIKE '" + EXCLUSIVE + "%' OR " + headers + " LIKE '" + SHARED
                + "%' THEN LEFT(" + beginningSql(headers) + ", " + lengthSql(headers) + ") ELSE '" + UNTAGGED + "' END";
    }

    /** Returns an SQL expression for this column without its tag, which it must have. */
    public static String withoutTagSql(String headers) {
        return "SUBSTRING(" + headers + " FROM " + lengthSql(headers) + " + 1)";
    }

    private static String lengthSql(String headers) {
        return "GREATEST(POSITION('" + END + "' IN " + headers + "), POSITION('" + AT + END + "' IN "
                + beginningSql(headers) + ") + 1)";
    }

    private static String beginningSql(String headers) {
        return "LEFT(" + headers + ", " + LENGTH_MAX + ")";
    }

    /** Returns the tag at the beginning of a row's headers. No header looks like one, because : and @ are encoded. */
    public static OwnerTag parse(String headers) {
        boolean exclusive = headers.startsWith(EXCLUSIVE);
        int end = headers.indexOf(END);
        if (end < 0 || !(exclusive || headers.startsWith(SHARED))) {
            return NONE;
        }
        String application = headers.substring(end + 1, Math.max(end, headers.indexOf(AT + END)) + 1);
        return new OwnerTag(application + headers.substring((exclusive ? EXCLUSIVE : SHARED).length(), end), exclusive);
    }
}

package io.nemcon.client.context;

import io.nemcon.core.id.Gtrid;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a transaction to another process, which joins it by {@link Propagation#join}. Immutable.
 *
 * <p>As text, for the header {@value #HEADER}: {@code 01-<gtrid, 56 hexadecimal digits>-<milliseconds left>}. It is no
 * secret and grants no rights.
 *
 * @param gtrid the transaction
 * @param millisLeft time until its timeout when the context was made. Not a point in time: sender and receiver share no
 *     clock
 */
public record TransactionContext(Gtrid gtrid, long millisLeft) {

    /** Name of the header, for any protocol that has headers. */
    public static final String HEADER = "nemcon-tx";

    /** Longest header that is accepted, in characters. */
    public static final int HEADER_LENGTH_MAX = 96;

    private static final String VERSION = "01";
    private static final Pattern FORMAT = Pattern.compile("([0-9a-f]{2})-([0-9a-f]{56})-([0-9]{1,15})");

    public TransactionContext {
        if (millisLeft < 0) {
            throw new IllegalArgumentException("millisLeft must not be negative, but is " + millisLeft);
        }
    }

    /** Returns the header's value. */
    public String toHeader() {
        return VERSION + "-" + gtrid + "-" + millisLeft;
    }

    /**
     * Parses a header's value.
     *
     * @throws JoinRefusedException if it is malformed; the message says how
     */
    public static TransactionContext parse(String header) {
        if (header.length() > HEADER_LENGTH_MAX) {
            throw malformed("it has " + header.length() + " characters, but the limit is " + HEADER_LENGTH_MAX);
        }
        Matcher parts = FORMAT.matcher(header.strip().toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            throw malformed("'" + printable(header) + "' does not have the form version-gtrid-milliseconds");
        }
        if (!VERSION.equals(parts.group(1))) {
            throw malformed("it has format version " + parts.group(1) + ", but this process supports only " + VERSION
                    + ": upgrade Nemcon in the called service before you upgrade its callers");
        }
        Gtrid gtrid = Gtrid.parse(parts.group(2));
        if (gtrid == null) {
            throw malformed(parts.group(2) + " is not a transaction id");
        }
        return new TransactionContext(gtrid, Long.parseLong(parts.group(3)));
    }

    private static JoinRefusedException malformed(String why) {
        return new JoinRefusedException(
                JoinRefusedException.Kind.MALFORMED, "the header " + HEADER + " can't be read: " + why);
    }

    private static String printable(String text) {
        return text.replaceAll("[^\\x20-\\x7e]", "?");
    }
}

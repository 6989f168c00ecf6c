package io.nemcon.client.context;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.Gtrid;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names a transaction to another process, which joins it by {@link Propagation#join}. Immutable.
 *
 * <p>As text, for the header {@value #HEADER}: {@code 02-<gtrid, 56 hexadecimal digits>-<key, 16 hexadecimal
 * digits>-<milliseconds left>}, or without a key {@code 01-<gtrid>-<milliseconds left>}. Whoever has the text can work
 * in the transaction, so keep it out of logs.
 *
 * @param gtrid the transaction
 * @param millisLeft time until its timeout when the context was made. Not a point in time: sender and receiver share no
 *     clock
 * @param joinKey proves that the context comes from the transaction, and was not guessed; 0 if there is none
 */
public record TransactionContext(Gtrid gtrid, long millisLeft, long joinKey) {

    /** Name of the header, for any protocol that has headers. */
    public static final String HEADER = "nemcon-tx";

    /** Longest header that is accepted, in characters. */
    public static final int HEADER_LENGTH_MAX = 96;

    private static final String WITHOUT_KEY = "01";
    private static final String WITH_KEY = "02";

    /** The length of a header's version and gtrid. Messages show no more of it. */
    private static final int SHOWN_LENGTH = 60;

    private static final Pattern FORMAT =
            Pattern.compile("([0-9a-f]{2})-([0-9a-f]{56})(?:-([0-9a-f]{16}))?-([0-9]{1,15})");

    public TransactionContext {
        if (millisLeft < 0) {
            throw new IllegalArgumentException("millisLeft must not be negative, but is " + millisLeft);
        }
    }

    /** Creates a context without a join key. It is refused once all processes of the group know such keys. */
    public TransactionContext(Gtrid gtrid, long millisLeft) {
        this(gtrid, millisLeft, JoinSecret.NO_KEY);
    }

    /** Returns the same context with another time until the timeout. */
    public TransactionContext withMillisLeft(long millis) {
        return new TransactionContext(gtrid, millis, joinKey);
    }

    /** Leaves out the join key, which is a secret. */
    @Override
    public String toString() {
        return "TransactionContext[gtrid=" + gtrid + ", millisLeft=" + millisLeft + "]";
    }

    /** Returns the header's value. */
    public String toHeader() {
        return joinKey == JoinSecret.NO_KEY
                ? WITHOUT_KEY + "-" + gtrid + "-" + millisLeft
                : WITH_KEY + "-" + gtrid + "-" + HexFormat.of().toHexDigits(joinKey) + "-" + millisLeft;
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
            throw wrongForm(header);
        }
        String version = parts.group(1);
        if (!version.equals(WITHOUT_KEY) && !version.equals(WITH_KEY)) {
            throw malformed("it has format version " + version + ", but this process supports only " + WITHOUT_KEY
                    + " and " + WITH_KEY + ": upgrade Nemcon in the called service before you upgrade its callers");
        }
        long key = parts.group(3) == null ? JoinSecret.NO_KEY : HexFormat.fromHexDigitsToLong(parts.group(3));
        if (version.equals(WITH_KEY) == (key == JoinSecret.NO_KEY)) {
            throw wrongForm(header);
        }
        Gtrid gtrid = Gtrid.parse(parts.group(2));
        if (gtrid == null) {
            throw malformed(parts.group(2) + " is not a transaction id");
        }
        return new TransactionContext(gtrid, Long.parseLong(parts.group(4)), key);
    }

    private static JoinRefusedException wrongForm(String header) {
        String shown = header.length() > SHOWN_LENGTH ? header.substring(0, SHOWN_LENGTH) + "..." : header;
        return malformed("'" + printable(shown) + "' does not have the form version-gtrid-milliseconds, or"
                + " version-gtrid-key-milliseconds from version " + WITH_KEY + " on");
    }

    private static JoinRefusedException malformed(String why) {
        return new JoinRefusedException(
                JoinRefusedException.Kind.MALFORMED, "the header " + HEADER + " can't be read: " + why);
    }

    private static String printable(String text) {
        return text.replaceAll("[^\\x20-\\x7e]", "?");
    }
}

package io.nemcon.client.context;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.Gtrid;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Names a transaction to another process, which joins it by {@link Propagation#join}. Immutable.
 *
 * <p>As text, for the header {@value #HEADER}: {@code 02-<gtrid>-<key>-<start index>-<milliseconds left>}. The gtrid has
 * 56 hexadecimal digits, and the key and the index are in base 36. Whoever has the text can work in the transaction, so
 * keep it out of logs. A context without a key, {@code 01-<gtrid>-<milliseconds left>}, can be read but not joined.
 *
 * @param gtrid the transaction
 * @param millisLeft time until its timeout when the context was made. Not a point in time: sender and receiver share no
 *     clock
 * @param joinKey proves that the context comes from the transaction, and was not guessed; 0 if there is none
 * @param startIndex an entry of the group's log that is older than all calls of the transaction, so that a leader can
 *     tell whether it has seen them all; 0 if there is no key
 */
public record TransactionContext(Gtrid gtrid, long millisLeft, long joinKey, long startIndex) {

    /** Name of the header, for any protocol that has headers. */
    public static final String HEADER = "nemcon-tx";

    /** Longest header that is accepted, in characters. */
    public static final int HEADER_LENGTH_MAX = 96;

    private static final String WITHOUT_KEY = "01";
    private static final String WITH_KEY = "02";

    /** The length of a header's version and gtrid. Messages show no more of it. */
    private static final int SHOWN_LENGTH = 60;

    private static final int RADIX = 36;

    /** Nine digits. A lower index than the true one is safe. */
    private static final long START_INDEX_MAX = Long.parseLong("z".repeat(9), RADIX);

    /** The most that fits beside a key: 115 days. A service waits for 30 days at most. */
    private static final long MILLIS_WITH_KEY_MAX = 9_999_999_999L;

    private static final Pattern FORMAT =
            Pattern.compile("([0-9a-f]{2})-([0-9a-f]{56})(?:-([0-9a-z]{1,13})-([0-9a-z]{1,9}))?-([0-9]{1,15})");

    public TransactionContext {
        if (millisLeft < 0) {
            throw new IllegalArgumentException("millisLeft must not be negative, but is " + millisLeft);
        }
        if (joinKey == JoinSecret.NO_KEY ? startIndex != 0 : startIndex <= 0) {
            throw new IllegalArgumentException(
                    "a context needs both a join key and a positive start index, or neither");
        }
        if (joinKey != JoinSecret.NO_KEY) {
            millisLeft = Math.min(millisLeft, MILLIS_WITH_KEY_MAX);
            startIndex = Math.min(startIndex, START_INDEX_MAX);
        }
    }

    /** Creates a context without a join key. {@link Propagation#join} refuses it. */
    public TransactionContext(Gtrid gtrid, long millisLeft) {
        this(gtrid, millisLeft, JoinSecret.NO_KEY, 0);
    }

    /** Whether the context has a join key, and with it a start index. */
    public boolean hasJoinKey() {
        return joinKey != JoinSecret.NO_KEY;
    }

    /** Returns the same context with another time until the timeout. */
    public TransactionContext withMillisLeft(long millis) {
        return new TransactionContext(gtrid, millis, joinKey, startIndex);
    }

    /** Leaves out the join key, which is a secret. */
    @Override
    public String toString() {
        return "TransactionContext[gtrid=" + gtrid + ", millisLeft=" + millisLeft + "]";
    }

    /** Returns the header's value. */
    public String toHeader() {
        if (!hasJoinKey()) {
            return WITHOUT_KEY + "-" + gtrid + "-" + millisLeft;
        }
        return WITH_KEY + "-" + gtrid + "-" + Long.toUnsignedString(joinKey, RADIX) + "-"
                + Long.toString(startIndex, RADIX) + "-" + millisLeft;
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
        Gtrid gtrid = Gtrid.parse(parts.group(2));
        if (gtrid == null) {
            throw malformed(parts.group(2) + " is not a transaction id");
        }
        TransactionContext context = fromParts(gtrid, parts);
        if (context == null || context.hasJoinKey() != version.equals(WITH_KEY)) {
            throw wrongForm(header);
        }
        return context;
    }

    /** Returns null if a number is invalid. The exception is dropped, because its message may have the key. */
    private static @Nullable TransactionContext fromParts(Gtrid gtrid, Matcher parts) {
        long millis = Long.parseLong(parts.group(5));
        if (parts.group(3) == null) {
            return new TransactionContext(gtrid, millis);
        }
        try {
            return new TransactionContext(
                    gtrid,
                    millis,
                    Long.parseUnsignedLong(parts.group(3), RADIX),
                    Long.parseLong(parts.group(4), RADIX));
        } catch (IllegalArgumentException invalid) {
            return null;
        }
    }

    private static JoinRefusedException wrongForm(String header) {
        String shown = header.length() > SHOWN_LENGTH ? header.substring(0, SHOWN_LENGTH) + "..." : header;
        return malformed("'" + printable(shown) + "' does not have the form version-gtrid-milliseconds, or"
                + " version-gtrid-key-index-milliseconds from version " + WITH_KEY + " on");
    }

    private static JoinRefusedException malformed(String why) {
        return new JoinRefusedException(
                JoinRefusedException.Kind.MALFORMED, "the header " + HEADER + " can't be read: " + why);
    }

    private static String printable(String text) {
        return text.replaceAll("[^\\x20-\\x7e]", "?");
    }
}

package io.nemcon.client.context;

import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One call of a service in a transaction. Libraries and proxies that repeat the call repeat its number, by which the
 * service recognizes the repeat: see {@link Propagation#joinOnce}. Immutable.
 *
 * <p>The call sends two headers. {@value #HEADER} has the number as 16 hexadecimal digits. In
 * {@value TransactionContext#HEADER} the milliseconds have a leading zero, which says that the number belongs to this
 * call. A service that knows no numbers reads that header as usual. If it copies the number to its own calls, as Dubbo
 * does with all attachments, their {@value TransactionContext#HEADER} has no leading zero, and the number is ignored.
 *
 * @param context the transaction
 * @param number differs from that of every other call in the transaction, in whichever process: use a random number
 */
public record NumberedCall(TransactionContext context, long number) {

    /** Name of the header with the number. */
    public static final String HEADER = "nemcon-call";

    /** With the leading zero, this has the 15 digits that a context may have. */
    private static final long MILLIS_LEFT_MAX = 99_999_999_999_999L;

    private static final Pattern LEADING_ZERO = Pattern.compile(".*-0[0-9]+");
    private static final Pattern NUMBER = Pattern.compile("[0-9a-fA-F]{16}");

    /** Returns the value of the header {@value TransactionContext#HEADER}. */
    public String transactionHeader() {
        String plain = context.withMillisLeft(Math.min(context.millisLeft(), MILLIS_LEFT_MAX))
                .toHeader();
        int millis = plain.lastIndexOf('-') + 1;
        return plain.substring(0, millis) + "0" + plain.substring(millis);
    }

    /** Returns the value of the header {@value #HEADER}. */
    public String numberHeader() {
        return HexFormat.of().toHexDigits(number);
    }

    /**
     * Parses the two headers of a call. Returns null if the call has no transaction, or no number of its own.
     *
     * @throws JoinRefusedException if a header is malformed; the message says how
     */
    public static @Nullable NumberedCall parse(@Nullable String transactionHeader, @Nullable String numberHeader) {
        if (transactionHeader == null || transactionHeader.isBlank() || numberHeader == null) {
            return null;
        }
        TransactionContext context = TransactionContext.parse(transactionHeader);
        if (!LEADING_ZERO.matcher(transactionHeader.strip()).matches()) {
            return null;
        }
        if (!NUMBER.matcher(numberHeader.strip()).matches()) {
            throw new JoinRefusedException(
                    JoinRefusedException.Kind.MALFORMED,
                    "the header " + HEADER + " can't be read: it is not a number of 16 hexadecimal digits");
        }
        return new NumberedCall(context, HexFormat.fromHexDigitsToLong(numberHeader.strip()));
    }
}

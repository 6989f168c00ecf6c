package io.nemcon.client.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transaction header is read back as it was written. Anything else is refused with a message that says why. */
class TransactionContextTest {

    private static final Gtrid GTRID = new Gtrid(new GroupId(-5), 3, new SessionId(8_192), 77);
    private static final String ID = GTRID.toString();

    @Test
    void theHeaderIsReadBackAsItWasWritten() {
        TransactionContext context = new TransactionContext(GTRID, 29_750);
        assertThat(context.toHeader()).isEqualTo("01-" + ID + "-29750");
        assertThat(TransactionContext.parse(context.toHeader())).isEqualTo(context);
        assertThat(TransactionContext.parse(" " + context.toHeader().toUpperCase(java.util.Locale.ROOT) + " "))
                .isEqualTo(context);
        assertThat(new TransactionContext(GTRID, 999_999_999_999_999L).toHeader())
                .hasSizeLessThanOrEqualTo(TransactionContext.HEADER_LENGTH_MAX);
    }

    @ParameterizedTest
    @CsvSource({
        "'', does not have the form version-gtrid-milliseconds",
        "01-abc-5, does not have the form version-gtrid-milliseconds",
        "01-ID, does not have the form version-gtrid-milliseconds",
        "01-ID--5, does not have the form version-gtrid-milliseconds",
        "01-ID-5;admin=1, does not have the form version-gtrid-milliseconds",
        "02-ID-5, does not have the form version-gtrid-milliseconds",
        "02-ID-0000000000000000-5, does not have the form version-gtrid-milliseconds",
        "01-ID-0123456789abcdef-5, does not have the form version-gtrid-milliseconds",
        "03-ID-5, 'format version 03, but this process supports only 01 and 02: upgrade'",
        "01-ZEROS-5, is not a transaction id"
    })
    void whatIsNoContextIsRefusedInWords(String header, String why) {
        String text = header.replace("ID", ID).replace("ZEROS", "0".repeat(56));
        assertThatThrownBy(() -> TransactionContext.parse(text))
                .isInstanceOfSatisfying(
                        JoinRefusedException.class,
                        refused -> assertThat(refused.kind()).isEqualTo(JoinRefusedException.Kind.MALFORMED))
                .hasMessageContaining("the header nemcon-tx can't be read")
                .hasMessageContaining(why);
    }

    @Test
    void theJoinKeyIsInTheHeaderButInNoMessage() {
        TransactionContext context =
                new TransactionContext(GTRID, 999_999_999_999_999L, 0xfedc_ba98_7654_3210L, Long.MAX_VALUE);
        String header = new NumberedCall(context, 1).transactionHeader();
        String key = Long.toUnsignedString(context.joinKey(), 36);
        assertThat(key).hasSize(13);
        assertThat(header).contains(key).hasSizeLessThanOrEqualTo(TransactionContext.HEADER_LENGTH_MAX);
        assertThat(TransactionContext.parse(header)).isEqualTo(context);

        assertThat(context.toString()).doesNotContain(key, Long.toString(context.joinKey()));
        assertThatThrownBy(() -> TransactionContext.parse(header + "x")).hasMessageNotContaining(key.substring(0, 4));
        assertThatThrownBy(() -> TransactionContext.parse(header.replace(key, "z".repeat(13))))
                .isInstanceOf(JoinRefusedException.class)
                .hasNoCause();
    }

    @Test
    void aLongHeaderIsRefusedUnread() {
        assertThatThrownBy(() -> TransactionContext.parse("0".repeat(97)))
                .hasMessageContaining("it has 97 characters, but the limit is 96");
        assertThatThrownBy(() -> new TransactionContext(GTRID, -1)).isInstanceOf(IllegalArgumentException.class);
    }
}

package io.nemcon.client.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.SessionId;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The headers that name participants come from other processes, so reading them must never fail. */
class ReceiptTest {

    private static final NumberedCall CALL =
            new NumberedCall(TransactionContext.parse("01-" + "00000001".repeat(7) + "-1000"), -5);

    @ParameterizedTest
    @EnumSource(Receipt.Kind.class)
    void aReceiptIsReadAsItWasWritten(Receipt.Kind kind) {
        Receipt receipt = new Receipt(
                CALL.number(),
                kind,
                List.of(
                        new Participant(new SessionId(4096), Set.of(-1, 0, 7)),
                        new Participant(new SessionId(1), Set.of())));

        assertThat(Receipt.parse(receipt.toHeader(), CALL)).isEqualTo(receipt);
    }

    @Test
    void theHeaderHasTheFormThatEarlierReleasesRead() {
        List<Participant> participants = List.of(new Participant(new SessionId(4096), Set.of(7, -1)));

        assertThat(new Receipt(1, Receipt.Kind.JOINED, participants).toHeader())
                .isEqualTo("0000000000000001-joined-1000.ffffffff.00000007");
        assertThat(new Receipt(1, Receipt.Kind.STOPPING).toHeader()).isEqualTo("0000000000000001-stopping-");
        assertThat(new Receipt(1, Receipt.Kind.MISDIRECTED).toHeader()).isEqualTo("0000000000000001-misdirected-");
    }

    @Test
    void earlierReleasesReadAnIndependentCallAsDeclined() {
        String declined = new Receipt(CALL.number(), Receipt.Kind.DECLINED).toHeader();
        String independent = new Receipt(CALL.number(), Receipt.Kind.INDEPENDENT).toHeader();

        assertThat(independent).startsWith(declined);
        assertThat(Participant.parse(independent.substring(declined.length()))).isEmpty();
    }

    @Test
    void theSignOfACallWithoutWritesIsNoParticipant() {
        Receipt receipt = new Receipt(
                CALL.number(), Receipt.Kind.JOINED, List.of(new Participant(new SessionId(1), Set.of(7))), true);

        assertThat(Receipt.parse(receipt.toHeader(), CALL)).isEqualTo(receipt);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "0",
                "_",
                "x",
                "ffffffffffffffff",
                "1.",
                "1.123",
                "1.000000001",
                "-1",
                "01",
                "B",
                "1.0000000F"
            })
    void aParticipantThatCanNotBeReadIsSkipped(String participant) {
        String header = CALL.numberHeader() + "-" + participant + "_a";

        assertThat(ServiceCall.parseParticipants(header, CALL))
                .containsExactly(new Participant(new SessionId(10), Set.of()));
    }

    @Test
    void aHeaderOfManyParticipantsStaysSmallEnoughForProxies() {
        List<Participant> many = LongStream.rangeClosed(1, 65)
                .mapToObj(index -> new Participant(new SessionId(index << 32), Set.of(1, 2, 3, 4)))
                .toList();

        String header = new Receipt(CALL.number(), Receipt.Kind.JOINED, many).toHeader();

        assertThat(header).hasSizeLessThan(2_100);
        assertThat(Receipt.parse(header, CALL).participants()).startsWith(many.get(0));
    }
}

package io.nemcon.client.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.fake.FakePropagation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NumberedCallTest {

    private static final TransactionContext CONTEXT = FakePropagation.CONTEXT;

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 5_000, 99_999_999_999_999L})
    void bothHeadersAreReadBackAndAServiceThatKnowsNoNumbersReadsTheTransaction(long millisLeft) {
        NumberedCall call = new NumberedCall(new TransactionContext(CONTEXT.gtrid(), millisLeft), -2);

        assertThat(NumberedCall.parse(call.transactionHeader(), call.numberHeader()))
                .isEqualTo(call);
        assertThat(call.transactionHeader()).matches("01-[0-9a-f]{56}-[0-9]{1,15}");
        assertThat(TransactionContext.parse(call.transactionHeader())).isEqualTo(call.context());
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5_000})
    void aNumberThatAnOlderServiceHasCopiedToItsOwnCallIsIgnored(long millisLeft) {
        String ofOlderService = new TransactionContext(CONTEXT.gtrid(), millisLeft).toHeader();
        assertThat(NumberedCall.parse(ofOlderService, new NumberedCall(CONTEXT, 7).numberHeader()))
                .isNull();
    }

    @Test
    void aCallMayLackEitherHeader() {
        NumberedCall call = new NumberedCall(CONTEXT, 7);
        assertThat(NumberedCall.parse(call.transactionHeader(), null)).isNull();
        assertThat(NumberedCall.parse(null, call.numberHeader())).isNull();
    }

    @Test
    void aMalformedNumberIsRefused() {
        assertThatThrownBy(() -> NumberedCall.parse(new NumberedCall(CONTEXT, 7).transactionHeader(), "seven"))
                .isInstanceOf(JoinRefusedException.class)
                .hasMessageContaining("the header nemcon-call can't be read");
    }
}

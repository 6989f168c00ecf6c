package io.nemcon.core.id;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.RegistryQuery;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Text from outside is shown on one line, and two names stay different in every form. */
class ForeignTextTest {

    private static final String HALF = "\uD83D";
    private static final String WHOLE = "\uD83D\uDE00";

    @Test
    void nothingThatIsShownEndsTheLineMovesTheCursorOrTurnsTheTextRound() {
        for (String bad : List.of(
                "\n", "\r", "\t", "\u0000", "\u001b", "\u007f", "\u0085", "\u009b", "\u2028", "\u2029", "\u202e",
                "\u2066", "\u200b", "\ufeff", "\u061c", HALF)) {
            assertThat(ForeignText.shown("a" + bad + "b"))
                    .as("U+%04x", (int) bad.charAt(0))
                    .isEqualTo("a?b");
        }
    }

    @Test
    void whatPeopleWriteIsShownAsItIs() {
        for (String good : List.of("", "order 7", "Stra\u00dfe", "\u6ce8\u6587", "\u05d0\u05d1", WHOLE, "e\u0301")) {
            assertThat(ForeignText.shown(good)).isEqualTo(good);
        }
        assertThat(ForeignText.shown("ab" + WHOLE, 3)).isEqualTo("ab?");
    }

    @Test
    void aFailureIsShownWithWhereItHappened() {
        Throwable failure = new IllegalArgumentException("a\u001b[2Jb", new IllegalStateException("c\u2028"));

        assertThat(ForeignText.shown(failure))
                .hasRootCauseMessage("java.lang.IllegalStateException: c?")
                .hasMessage("java.lang.IllegalArgumentException: a?[2Jb")
                .extracting(Throwable::getStackTrace)
                .isEqualTo(failure.getStackTrace());
    }

    @Test
    void aNameWithHalfACharacterIsRefusedForItWouldBecomeAnother() {
        for (String half : List.of(HALF, "a" + HALF, HALF + "a", HALF + HALF, "\uDE00" + HALF)) {
            assertThatThrownBy(() -> new LockName(half)).hasMessageContaining("unpaired");
            assertThatThrownBy(() -> new ServiceName(half)).hasMessageContaining("unpaired");
            assertThatThrownBy(() -> new LockQuery.Locks(half, "", 1)).hasMessageContaining("unpaired");
            assertThatThrownBy(() -> new RegistryQuery.Services("", half, 1)).hasMessageContaining("unpaired");
        }
        assertThat(new LockName(WHOLE + WHOLE)).hasToString(WHOLE + WHOLE);
    }

    @Test
    void bytesThatAreNoTextAreRefusedForTheyWouldBecomeAnotherName() {
        byte[] cutOff = new ByteWriter()
                .writeBytes(new byte[] {'a', (byte) 0xe2, (byte) 0x82})
                .toByteArray();
        byte[] written = new ByteWriter().writeString("a\uFFFD").toByteArray();

        assertThatThrownBy(() -> new ByteReader(cutOff).readString())
                .isInstanceOf(MalformedBytesException.class)
                .hasMessage("a text of 3 bytes is not valid UTF-8");
        assertThat(new ByteReader(written).readString()).isEqualTo("a\uFFFD");
    }
}

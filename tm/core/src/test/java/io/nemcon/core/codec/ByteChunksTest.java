package io.nemcon.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ByteChunksTest {

    private static final byte[] BYTES = {0, 1, 2, 3, 4, 5, 6, 7, 8};

    private final ByteChunks chunks = ByteChunks.of(
                    List.of(ByteBuffer.wrap(BYTES, 0, 3), ByteBuffer.allocate(0), ByteBuffer.wrap(BYTES, 3, 1)))
            .followedBy(ByteChunks.of(List.of(ByteBuffer.wrap(BYTES, 4, 5))));

    @Test
    void everySliceHasTheBytesOfThatPartOfAnArray() {
        for (int from = 0; from <= BYTES.length; from++) {
            for (int to = from; to <= BYTES.length; to++) {
                byte[] expected = Arrays.copyOfRange(BYTES, from, to);
                ByteChunks slice = chunks.slice(from, to - from);
                assertThat(slice.toByteArray()).isEqualTo(expected);
                assertThat(slice.toBuffer()).isEqualTo(ByteBuffer.wrap(expected));
                assertThat(slice.checksum()).isEqualTo(ByteChunks.of(expected).checksum());
            }
        }
    }

    @Test
    void aSliceOutsideOfTheBytesIsRefused() {
        assertThatThrownBy(() -> chunks.slice(5, 5)).isInstanceOf(MalformedBytesException.class);
        assertThatThrownBy(() -> chunks.slice(0, -1)).isInstanceOf(MalformedBytesException.class);
        assertThatThrownBy(() -> chunks.from(10)).isInstanceOf(MalformedBytesException.class);
    }
}

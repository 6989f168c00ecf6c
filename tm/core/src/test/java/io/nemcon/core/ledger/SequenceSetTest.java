package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.transcript.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/** Committed and aborted sequences as bitmaps, against plain sets. */
class SequenceSetTest {

    /** Around the places where bitmaps change their containers. */
    private static final List<Long> EDGES = List.of(
            1L,
            2L,
            4_095L,
            4_096L,
            65_535L,
            65_536L,
            65_537L,
            131_072L,
            0xFFFF_FFFFL,
            0x1_0000_0000L,
            0x1_0000_0001L,
            1L << 48,
            Long.MAX_VALUE - 1,
            Long.MAX_VALUE);

    @Test
    void behavesLikePlainSetUnderRandomOperations() {
        Seeds.each(20, SequenceSetTest::compareWithAPlainSet);
    }

    private static void compareWithAPlainSet(long seed) {
        Random random = new Random(seed);
        long base = EDGES.get(random.nextInt(EDGES.size() - 2));
        int width = List.of(50, 5_000, 200_000).get(random.nextInt(3));
        SequenceSet set = new SequenceSet();
        TreeSet<Long> plain = new TreeSet<>();
        for (int i = 0; i < 3_000; i++) {
            long sequence = base + random.nextInt(width);
            int dice = random.nextInt(1_000);
            if (dice < 990) {
                set.add(sequence);
                plain.add(sequence);
            } else if (dice < 993) {
                set.removeBelow(sequence);
                plain.headSet(sequence).clear();
            } else if (dice < 996) {
                set = random.nextBoolean() ? readBack(set) : readBackInBlocks(set);
            } else {
                set.compact();
            }
            assertThat(set.count()).isEqualTo(plain.size());
            assertThat(set.contains(sequence)).isEqualTo(plain.contains(sequence));
            assertThat(set.contains(sequence + 1)).isEqualTo(plain.contains(sequence + 1));
        }
        assertThat(set.hash()).isEqualTo(setOf(plain).hash());
    }

    @Test
    void theHashDependsOnTheElementsAlone() {
        List<Long> sequences = new ArrayList<>(EDGES);
        SequenceSet ordered = setOf(sequences);
        Collections.shuffle(sequences, new Random(1));
        SequenceSet shuffled = setOf(sequences);
        shuffled.add(1);
        assertThat(shuffled.hash()).isEqualTo(ordered.hash());
        SequenceSet more = setOf(sequences);
        more.add(3);
        assertThat(more.hash()).isNotEqualTo(ordered.hash());
        more.removeBelow(4);
        SequenceSet fewer = setOf(sequences);
        fewer.removeBelow(4);
        assertThat(more.hash()).isEqualTo(fewer.hash());
    }

    @Test
    void boundaryValuesSurviveSerialization() {
        SequenceSet set = readBackInBlocks(readBack(setOf(EDGES)));
        for (long edge : EDGES) {
            assertThat(set.contains(edge)).as("%s", edge).isTrue();
        }
        assertThat(set.contains(3)).isFalse();
        set.removeBelow(Long.MAX_VALUE);
        assertThat(set.count()).isOne();
        assertThat(set.contains(Long.MAX_VALUE)).isTrue();
    }

    @Test
    void emptiedSetBehavesLikeNewSet() {
        SequenceSet emptied = setOf(List.of(5L, 6L));
        emptied.removeBelow(7);
        SequenceSet cleared = setOf(List.of(5L));
        cleared.clear();
        for (SequenceSet empty : List.of(new SequenceSet(), emptied, cleared, readBack(emptied))) {
            assertThat(empty.count()).isZero();
            assertThat(empty.hash()).isZero();
            assertThat(empty.contains(5)).isFalse();
            assertThat(bytes(empty)).containsExactly(0);
            empty.removeBelow(100);
            empty.compact();
        }
    }

    @Test
    void serializedSetWithWrongElementCountIsRejected() {
        byte[] bytes = bytes(setOf(List.of(5L, 6L)));
        bytes[0] = 3;
        assertThatThrownBy(() -> SequenceSet.readFrom(new ByteReader(bytes)))
                .isInstanceOf(MalformedBytesException.class)
                .hasMessage("a stored set of transaction numbers is damaged: it should have 3 elements, but has 2");
    }

    /** Older releases write and read one bitmap for the whole set. */
    @Test
    void serializedSetOfManyBlocksIsCompatibleWithOlderReleases() throws IOException {
        Random random = new Random(1);
        Roaring64Bitmap whole = new Roaring64Bitmap();
        SequenceSet set = new SequenceSet();
        for (long sequence = 1;
                sequence < 300 * SequenceBlock.SIZE;
                sequence += sequence < 200_000 ? 1 : random.nextInt(1, 999)) {
            if (sequence < 100_000 || random.nextInt(10) > 0) {
                whole.addLong(sequence);
                set.add(sequence);
            }
        }
        whole.runOptimize();
        ByteBuffer older =
                ByteBuffer.allocate((int) whole.serializedSizeInBytes()).order(ByteOrder.LITTLE_ENDIAN);
        whole.serialize(older);

        SequenceSet read = SequenceSet.readFrom(new ByteReader(
                new ByteWriter().writeVar(set.count()).writeBytes(older.array()).toByteArray()));
        assertThat(read.hash()).isEqualTo(set.hash());

        ByteReader written = new ByteReader(bytes(readBackInBlocks(read)));
        assertThat(written.readVar()).isEqualTo(whole.getLongCardinality());
        Roaring64Bitmap readByOlder = new Roaring64Bitmap();
        readByOlder.deserialize(ByteBuffer.wrap(written.readBytes()).order(ByteOrder.LITTLE_ENDIAN));
        assertThat(readByOlder.toArray()).isEqualTo(whole.toArray());
    }

    private static SequenceSet readBackInBlocks(SequenceSet set) {
        ByteWriter out = new ByteWriter();
        List<ByteBuffer> bytes = new ArrayList<>();
        set.writeBlocksTo(out, bytes);
        SnapshotBlocks blocks = new SnapshotBlocks(ByteChunks.of(bytes));
        SequenceSet read = SequenceSet.readBlocksFrom(new ByteReader(out.toByteArray()), blocks::next);
        blocks.requireEnd();
        assertThat(read.hash()).isEqualTo(set.hash());
        return read;
    }

    private static SequenceSet setOf(Iterable<Long> sequences) {
        SequenceSet set = new SequenceSet();
        sequences.forEach(set::add);
        return set;
    }

    private static SequenceSet readBack(SequenceSet set) {
        ByteReader in = new ByteReader(bytes(set));
        SequenceSet read = SequenceSet.readFrom(in);
        in.requireEnd("a set");
        assertThat(read.hash()).isEqualTo(set.hash());
        return read;
    }

    private static byte[] bytes(SequenceSet set) {
        ByteWriter out = new ByteWriter();
        set.writeTo(out);
        return out.toByteArray();
    }
}

package io.nemcon.server.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.codec.MalformedBytesException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the memory budget needs from the tree. */
class TreeGrowthTest {

    private final Tree tree = new Tree();

    @BeforeEach
    void openSession() {
        tree.apply(new TreeCommand.OpenSession(1, new byte[32], 10_000), 0);
    }

    private static TreeCommand.Write write(Operation... operations) {
        return new TreeCommand.Write(1, 1, List.of(new Identity(Identity.IP, "127.0.0.1")), List.of(operations));
    }

    private static Operation create(String path, int bytes, int flags) {
        return new Operation.Create(path, new byte[bytes], Acl.OPEN, flags, Operation.Create.NO_TTL);
    }

    @Test
    void theEstimateIsWhatAWriteAdds() {
        for (Operation operation : List.of(
                create("/a", 100, Operation.Create.PERSISTENT),
                create("/a/b-", 10, Operation.Create.EPHEMERAL_SEQUENTIAL),
                new Operation.SetData("/a", new byte[5_000], Operation.ANY_VERSION),
                new Operation.SetAcl("/a", List.of(new Acl(Acl.READ, Identity.ANYONE)), Operation.ANY_VERSION))) {
            long expected = TreeGrowth.bytesOf(tree) + TreeGrowth.of(write(operation), tree);

            assertThat(tree.apply(write(operation), 0).code()).isEqualTo(Code.OK);
            assertThat(TreeGrowth.bytesOf(tree)).isEqualTo(expected);
        }
    }

    @Test
    void deletingOverwritingAndCreatingWhatExistsAddNothing() {
        tree.apply(write(create("/a", 100, Operation.Create.PERSISTENT)), 0);

        TreeCommand.Write write = write(
                create("/a", 0, Operation.Create.CONTAINER),
                new Operation.SetData("/a", new byte[100], Operation.ANY_VERSION),
                new Operation.Delete("/a", Operation.ANY_VERSION));

        assertThat(TreeGrowth.of(write, tree)).isZero();
    }

    @Test
    void aRefusedWriteChangesNothingAndHasAResultForEachOperation() {
        Operation create = create("/a", 100, Operation.Create.PERSISTENT);
        TreeCommand.Write refused = RefusedWrite.of(write(create, create), "no room");

        Outcome applied = tree.apply(refused, 0);

        assertThat(applied.code()).isEqualTo(Code.BAD_ARGUMENTS);
        assertThat(tree.nodes().find("/a")).isNull();
        assertThat(RefusedWrite.reasonOf(refused)).isEqualTo("no room");
        assertThat(RefusedWrite.forClient(refused, applied).results())
                .extracting(Outcome.Result::code)
                .containsExactly(Code.QUOTA_EXCEEDED, Code.RUNTIME_INCONSISTENCY);
    }

    @Test
    void aSnapshotSharesLargeDataAndIsReadBackFromItsChunks() {
        for (int i = 0; i < 2_000; i++) {
            tree.apply(write(create("/n" + i, i % 500 == 7 ? 300_000 : i, Operation.Create.PERSISTENT)), 0);
        }

        ByteChunks snapshot = TreeSnapshot.capture(tree);

        byte[] large = tree.nodes().find("/n7").data();
        assertThat(snapshot.buffers()).anyMatch(chunk -> chunk.array() == large);
        byte[] bytes = snapshot.toByteArray();
        assertThat(Arrays.equals(TreeSnapshot.write(TreeSnapshot.read(snapshot)), bytes))
                .isTrue();
        assertThatThrownBy(() -> TreeSnapshot.read(snapshot.slice(0, bytes.length - 1)))
                .isInstanceOf(MalformedBytesException.class);
    }
}

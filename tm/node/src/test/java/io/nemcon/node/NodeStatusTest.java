package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.protocol.Enums;
import io.nemcon.node.log.Role;
import io.nemcon.node.recent.CertificateWarning;
import io.nemcon.node.recent.ElectionSeen;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Nodes of different releases understand each other's status: it only ever grows at its end. */
class NodeStatusTest {

    private static final NodeStatus STATUS = new NodeStatus(
                    "nemcon 2",
                    Role.FOLLOWER,
                    7,
                    "tm1:7650",
                    400,
                    3,
                    2,
                    1_000,
                    1,
                    4,
                    5,
                    List.of(new ElectionSeen(1_700_000_000_000L, 7, "tm1:7650")),
                    null,
                    null)
            .on(new NodeStatus.Machine(
                    60_000,
                    5L << 30,
                    9L << 30,
                    1 << 20,
                    "http://tm1:7660",
                    Set.of(NodeStatus.Fault.TREE_FAILED),
                    List.of(new CertificateWarning(true, "node.pem expires tomorrow"))));

    /** All that the first release writes, and all that it reads. */
    private static byte[] ofTheFirstRelease() {
        ByteWriter out = new ByteWriter();
        out.writeString("nemcon 2");
        Enums.write(out, Role.FOLLOWER);
        out.writeVar(7).writeString("tm1:7650").writeVar(400);
        return out.writeVar(3)
                .writeVar(2)
                .writeVar(1_000)
                .writeVar(1)
                .writeVar(4)
                .writeVar(5)
                .toByteArray();
    }

    @Test
    void statusSurvivesSerializationRoundTrip() {
        assertThat(NodeStatus.fromBytes(STATUS.toBytes())).isEqualTo(STATUS);
    }

    @Test
    void statusWithoutTrailingCertificateFieldIsDecodedWithoutWarnings() {
        NodeStatus status =
                STATUS.on(new NodeStatus.Machine(1, 2, 3, 4, "", Set.of(NodeStatus.Fault.TREE_FAILED), List.of()));
        byte[] bytes = status.toBytes();

        assertThat(NodeStatus.fromBytes(Arrays.copyOf(bytes, bytes.length - 1))).isEqualTo(status);
    }

    @Test
    void encodingStartsWithFormatOfFirstRelease() {
        byte[] old = ofTheFirstRelease();
        assertThat(Arrays.copyOf(STATUS.toBytes(), old.length)).isEqualTo(old);
    }

    @Test
    void statusOfFirstReleaseIsDecodedWithoutNewerFields() {
        NodeStatus read = NodeStatus.fromBytes(ofTheFirstRelease());
        assertThat(read.appliedIndex()).isEqualTo(400);
        assertThat(read.elections()).isEmpty();
        assertThat(read.machine()).isNull();
    }
}

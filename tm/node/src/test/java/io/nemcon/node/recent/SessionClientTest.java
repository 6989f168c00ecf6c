package io.nemcon.node.recent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.SessionId;
import io.nemcon.node.recent.RiskReport.Entry;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Earlier releases ignore what follows the version and the list of clients, so the risks have to stand there. */
class SessionClientTest {

    private static final RiskReport RISKS = RiskReport.of(List.of(new Entry("unforced-commits", "orders", "open")));

    private static ByteWriter earlierList() {
        ByteWriter out = new ByteWriter().writeVar(2);
        out.writeVar(7).writeString("10.0.0.7").writeString("shop").writeString("1.0");
        return out.writeVar(8).writeString("10.0.0.8").writeString("shop").writeString("1.1");
    }

    @Test
    void versionAnnouncementWithRisksIsCompatibleWithEarlierRelease() {
        byte[] earlier = new ByteWriter().writeString("1.1").toByteArray();
        byte[] announcement = SessionClient.encodeVersion("1.1", RISKS);

        assertThat(announcement).startsWith(earlier);
        assertThat(SessionClient.decodeRisks(announcement)).isEqualTo(RISKS);
        assertThat(SessionClient.decodeRisks(earlier)).isNull();
    }

    @Test
    void clientListWithRisksIsCompatibleWithEarlierRelease() {
        List<SessionClient> clients = List.of(
                new SessionClient(new SessionId(7), "10.0.0.7", "shop", "1.0"),
                new SessionClient(new SessionId(8), "10.0.0.8", "shop", "1.1", RISKS));
        byte[] earlier = earlierList().toByteArray();

        assertThat(SessionClient.encode(clients)).startsWith(earlier);
        assertThat(SessionClient.decode(SessionClient.encode(clients))).isEqualTo(clients);
        assertThat(SessionClient.decode(earlier)).hasSize(2).allMatch(client -> client.risks() == null);
    }

    @Test
    void longRiskSubjectsAreTruncatedAndOmittedEntriesAreCounted() {
        Entry entry = new Entry("self-invocation", "\uD83D\uDE00".repeat(200), "open");

        RiskReport report = RiskReport.of(Collections.nCopies(25, entry));

        assertThat(entry.subject()).hasSize(RiskReport.TEXT_LENGTH_MAX).endsWith("...");
        assertThat(report.entries()).hasSize(25 - report.omitted()).hasSizeBetween(1, RiskReport.ENTRIES_MAX - 1);
        assertThat(RiskReport.fromBytes(report.toBytes())).isEqualTo(report);
    }

    @Test
    void aReportBeyondTheLimitsIsMalformed() {
        byte[] tooMany = new RiskReport(Collections.nCopies(21, RISKS.entries().get(0)), 0).toBytes();

        assertThatThrownBy(() -> RiskReport.fromBytes(tooMany)).isInstanceOf(MalformedBytesException.class);
        assertThatThrownBy(() -> RiskReport.fromBytes(new byte[RiskReport.BYTES_MAX + 1]))
                .isInstanceOf(MalformedBytesException.class);
    }
}

package io.nemcon.wire;

import static io.nemcon.wire.net.Wires.LONG;
import static io.nemcon.wire.net.Wires.answer;
import static io.nemcon.wire.net.Wires.call;
import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.wire.net.Eventually;
import io.nemcon.wire.net.RawPeer;
import io.nemcon.wire.net.RecordingService;
import io.nemcon.wire.net.Wires;
import io.nemcon.wire.proto.Call;
import io.nemcon.wire.proto.Envelope;
import io.nemcon.wire.server.WireServer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Many connections that begin something and do not end it. */
class WireRoomTest {

    private static final int LARGEST = WireLimits.defaults().frameBytesMax();

    private final Wires wires = new Wires();
    private final List<RawPeer> beginners = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (RawPeer beginner : beginners) {
            beginner.close();
        }
        wires.close();
    }

    private RawPeer begin(WireServer server) throws Exception {
        RawPeer beginner = new RawPeer(server.port()).handshake();
        beginners.add(beginner);
        return beginner.raw(RawPeer.header(LARGEST)).raw(new byte[1_000]);
    }

    @Test
    void theyHoldNoMoreThanTheirShareAndTheOthersAreTurnedAwayAtOnce() throws Exception {
        RecordingService service = RecordingService.echo();
        WireServer server = wires.server(service);
        for (int i = 0; i < 34; i++) {
            begin(server);
        }

        Eventually.until("all but two are turned away", () -> service.closed.size() == 32);

        String why = "";
        for (RawPeer beginner : beginners.subList(2, 34)) {
            why = beginner.receive().getBye().getWhy();
            if (!why.isEmpty()) {
                break;
            }
        }
        assertThat(why)
                .startsWith("receivingBytesMax = 67108864 is reached: 2 large frames of 33554432 bytes in total"
                        + " are in transit");
    }

    /** They ask for large answers and read none. */
    @Test
    void answersThatNobodyReadsHoldNoMoreThanTheirShare() throws Exception {
        AtomicInteger answered = new AtomicInteger();
        RecordingService service = RecordingService.doing(call -> {
            call.reply(new byte[LARGEST / 2]);
            answered.incrementAndGet();
        });
        WireServer server = wires.server(
                new LimitsBuilder(WireLimits.defaults())
                        .withSendingBytesMax(2L * LARGEST)
                        .build(),
                service);
        for (int i = 0; i < 6; i++) {
            RawPeer greedy = new RawPeer(server.port()).handshake();
            beginners.add(greedy);
            greedy.send(Envelope.newBuilder()
                    .setCall(Call.newBuilder()
                            .setId(1)
                            .setService(RecordingService.NUMBER)
                            .setDeadlineLeftNs(LONG.toNanos()))
                    .build());
            int asked = i + 1;
            Eventually.until("it is answered", () -> answered.get() == asked);
        }

        assertThat(beginners.get(5).receive().getReply().getWhy())
                .startsWith("the request was handled, but the answer cannot be sent: sendingBytesMax = 33554432"
                        + " is reached");
        assertThat(beginners.get(0).receive().getReply().getPayload().size()).isEqualTo(LARGEST / 2);
    }

    /** Nor do they keep the ones after them out: the oldest gives way. */
    @Test
    void strangersThatSayNothingKeepNobodyOut() throws Exception {
        RecordingService service = RecordingService.echo();
        WireServer server = wires.server(
                new LimitsBuilder(WireLimits.defaults())
                        .withConnectionsMax(1)
                        .withTimeouts(LONG, LONG)
                        .withIoThreads(1)
                        .build(),
                service);
        for (int i = 0; i < 70; i++) {
            beginners.add(new RawPeer(server.port()));
        }

        WireConnection member = wires.up(wires.connection(server.port()));

        assertThat(answer(call(member, "let me in"))).isEqualTo("let me in");
        assertThat(beginners.get(0).receive().getRefusal().getWhy())
                .isEqualTo("client was disconnected to make room for a newer connection: limit handshakesMax of"
                        + " 64 reached");
    }

    @Test
    void aNodeOfTheGroupHasRoomAllTheSame() throws Exception {
        RecordingService service = RecordingService.echo();
        WireServer server = wires.server(service);
        WireConnection node = wires.up(wires.connection(server.port()));
        assertThat(answer(call(node, "small"))).isEqualTo("small");
        service.onlyPeer().prefer();
        begin(server);
        begin(server);
        begin(server);
        Eventually.until("one is turned away", () -> service.closed.size() == 1);

        byte[] large = new byte[LARGEST - 1_000];

        assertThat(node.call(RecordingService.NUMBER, 1, large, LONG).get(60, TimeUnit.SECONDS))
                .hasSize(large.length);
    }
}

package io.nemcon.torture.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.fixtures.proxy.FaultProxy;
import io.nemcon.fixtures.proxy.LinkState;
import io.nemcon.wire.message.Beat;
import io.nemcon.wire.message.Envelope;
import io.nemcon.wire.message.Hello;
import io.nemcon.wire.message.Message;
import io.nemcon.wire.message.NoMessageException;
import io.nemcon.wire.message.Push;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Faults of a proxied link: whole frames lost, repeated or late, and connections cut. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class ProxyTest {

    private static final int PREAMBLE = 0x4E454D43;
    private static final int MANY = 200;

    private ServerSocket called;
    private FaultProxy proxy;
    private Socket caller;
    private DataOutputStream out;
    private Socket accepted;
    private DataInputStream in;

    @BeforeEach
    void aNodeCallsAnother() throws IOException {
        called = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        proxy = FaultProxy.ofFrames(new NemconFraming(), called.getLocalPort());
        caller = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
        out = new DataOutputStream(caller.getOutputStream());
        out.writeInt(PREAMBLE);
        send(Hello.of(1, 1, "node tm-1", "", new byte[32], false));
        accepted = called.accept();
        in = new DataInputStream(accepted.getInputStream());
        assertThat(in.readInt()).isEqualTo(PREAMBLE);
        assertThat(((Hello) receive()).name()).isEqualTo("node tm-1");
        beat();
        receive();
    }

    @AfterEach
    void theyGo() throws IOException {
        proxy.close();
        caller.close();
        accepted.close();
        called.close();
    }

    private void send(Message message) throws IOException {
        byte[] body = Envelope.of(message).toByteArray();
        out.writeInt(body.length);
        out.writeLong(0); // checksums, which the proxy leaves to others
        out.write(body);
    }

    private void beat() throws IOException {
        send(new Beat());
    }

    private void push(int number) throws IOException {
        send(new Push(0, number, new byte[0]));
    }

    private Message receive() throws IOException {
        return receive(in.readNBytes(12));
    }

    private Message receive(byte[] header) throws IOException {
        try {
            return Message.read(in.readNBytes(ByteBuffer.wrap(header).getInt()));
        } catch (NoMessageException e) {
            throw new IOException(e);
        }
    }

    private int receivedPush() throws IOException {
        return ((Push) receive()).method();
    }

    /** Sends many under this weather; what arrived before the last one did. */
    private List<Integer> arriving(LinkState weather) throws IOException {
        proxy.link("tm-1").become(weather);
        for (int i = 1; i <= MANY; i++) {
            push(i);
        }
        List<Integer> arrived = new ArrayList<>();
        for (int number = receivedPush(); number != MANY; number = receivedPush()) {
            arrived.add(number);
        }
        return arrived;
    }

    @Test
    void healthyLinkDeliversAllFramesInOrder() throws IOException {
        assertThat(arriving(LinkState.CLEAR)).hasSize(MANY - 1).isSorted();
    }

    @Test
    void duplicatingLinkRepeatsWholeFrames() throws IOException {
        assertThat(arriving(LinkState.DUPLICATE)).hasSizeGreaterThan(MANY).isSorted();
    }

    @Test
    void droppingLinkLosesSomeFramesAndKeepsOthersIntact() throws IOException {
        proxy.link("tm-1").become(LinkState.DROP);
        for (int i = 1; i <= MANY; i++) {
            push(i);
        }
        caller.shutdownOutput(); // what was not dropped arrives, and then the end
        int arrived = 0;
        int last = 0;
        for (byte[] header = in.readNBytes(12); header.length == 12; header = in.readNBytes(12)) {
            int number = ((Push) receive(header)).method();
            assertThat(number).isGreaterThan(last);
            last = number;
            arrived++;
        }

        assertThat(arrived).isBetween(1, MANY - 1);
    }

    @Test
    void cutLinkClosesConnection() throws IOException {
        proxy.link("tm-1").become(LinkState.CUT);

        assertThat(in.read()).isEqualTo(-1);
        assertThat(caller.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void faultOnOneLinkDoesNotAffectAnotherCaller() throws IOException {
        proxy.link("tm-2").become(LinkState.CUT);

        assertThat(arriving(LinkState.CLEAR)).hasSize(MANY - 1);
    }

    @Test
    void halfOpenLinkDiscardsDataAndResetsConnectionWhenHealed() throws IOException {
        proxy.link("tm-1").become(LinkState.HALF_OPEN);
        push(1);
        accepted.close(); // the caller is not told
        caller.setSoTimeout(200);
        assertThat(hearsSomething()).isFalse();

        caller.setSoTimeout(0);
        proxy.link("tm-1").become(LinkState.CLEAR);

        assertThat(endsWithoutAWord()).isTrue();
    }

    @Test
    void linkThatDropsResponsesStillDeliversRequests() throws IOException {
        proxy.link("tm-1").become(LinkState.NO_ANSWER);
        push(7);

        assertThat(receivedPush()).isEqualTo(7);
    }

    private boolean hearsSomething() throws IOException {
        try {
            caller.getInputStream().read();
            return true;
        } catch (SocketTimeoutException silence) {
            return false;
        }
    }

    private boolean endsWithoutAWord() {
        try {
            return caller.getInputStream().read() == -1;
        } catch (IOException reset) {
            return true;
        }
    }
}

package io.nemcon.wire.server;

import io.nemcon.wire.WireException;
import io.nemcon.wire.WirePeer;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.frame.Claim;
import io.nemcon.wire.frame.FrameRoom;
import io.nemcon.wire.frame.Link;
import io.nemcon.wire.message.Envelope;
import io.nemcon.wire.message.Push;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The services' view of one connection. Thread-safe. */
final class Peer implements WirePeer {

    private final Link link;
    private final String name;
    private final Consumer<String> closer;
    private final FrameRoom sending;
    private final Map<Class<?>, Object> attachments = new ConcurrentHashMap<>();
    private volatile boolean open = true;
    private volatile boolean preferred;
    private volatile Credential credential;
    private volatile boolean revoked;

    /**
     * @param sending room for large answers
     * @param closer ends the connection for the given reason, called on any thread
     */
    Peer(Link link, String name, Credential credential, FrameRoom sending, Consumer<String> closer) {
        this.credential = credential;
        this.sending = sending;
        this.link = link;
        this.name = name;
        this.closer = closer;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Credential credential() {
        return credential;
    }

    void credential(Credential changed) {
        credential = changed;
    }

    @Override
    public boolean isRevoked() {
        return revoked;
    }

    void revoked() {
        revoked = true;
    }

    /** Whether it is a node of the group. */
    boolean isPreferred() {
        return preferred;
    }

    @Override
    public String remote() {
        return link.remote();
    }

    @Override
    public boolean push(int service, int method, byte[] payload) {
        Envelope envelope = Envelope.of(new Push(service, method, payload));
        String tooLarge = link.refusalOf(envelope);
        if (!tooLarge.isEmpty()) {
            throw new WireException(
                    WireStatus.REFUSED,
                    "a notification of service " + service + " can't be sent to " + name + ": " + tooLarge);
        }
        if (!isOpen() || !link.refusalOfMore().isEmpty()) {
            return false;
        }
        link.send(envelope, this::isOpen);
        return true;
    }

    @Override
    public <T> @Nullable T attachment(Class<T> type) {
        return type.cast(attachments.get(type));
    }

    @Override
    public <T> void attach(Class<T> type, @Nullable T value) {
        if (value == null) {
            attachments.remove(type);
        } else {
            attachments.put(type, value);
        }
    }

    @Override
    public void close(String why) {
        closer.accept(why);
    }

    @Override
    public void prefer() {
        preferred = true;
        link.prefer();
    }

    @Override
    public boolean isOpen() {
        return open && link.isActive();
    }

    void answer(Envelope reply, Runnable whenGone) {
        if (isOpen()) {
            link.send(reply, Claim.ALWAYS, written -> whenGone.run());
        } else {
            whenGone.run();
        }
    }

    /** Returns why an answer can't be sent; empty if it can. A large one then has its room until {@link #leaveRoom}. */
    String refusalOf(ServerCall call, Envelope answer) {
        String tooLarge = link.refusalOf(answer);
        if (!tooLarge.isEmpty() || !isLarge(answer)) {
            return tooLarge;
        }
        return sending.take(
                call,
                answer.bytes(),
                preferred,
                () -> closer.accept("the client does not read its answers, and other connections need the"
                        + " buffer space (sendingBytesMax)"));
    }

    static boolean isLarge(Envelope answer) {
        return answer.bytes() > FrameRoom.SMALL_BYTES;
    }

    void leaveRoom(ServerCall call) {
        sending.release(call);
    }

    void closed() {
        open = false;
    }

    @Override
    public String toString() {
        return name + " (" + remote()
                + (credential.equals(Credential.SHARED) ? "" : ", credential " + credential.name()) + ")";
    }
}

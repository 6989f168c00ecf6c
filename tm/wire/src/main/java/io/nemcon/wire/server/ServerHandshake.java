package io.nemcon.wire.server;

import io.nemcon.core.text.Durations;
import io.nemcon.wire.WireName;
import io.nemcon.wire.access.Credential;
import io.nemcon.wire.frame.Claim;
import io.nemcon.wire.frame.Faults;
import io.nemcon.wire.frame.Link;
import io.nemcon.wire.message.Challenge;
import io.nemcon.wire.message.Envelope;
import io.nemcon.wire.message.Hello;
import io.nemcon.wire.message.Message;
import io.nemcon.wire.message.Proof;
import io.nemcon.wire.message.Refusal;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * The server's side of a handshake: Hello, Challenge, Proof, Welcome. Until it is over, a peer gets nothing else but a
 * refusal. Event loop only.
 */
final class ServerHandshake extends SimpleChannelInboundHandler<Message> {

    private final Link link;
    private final ClientAdmission admission;
    private final RefusalLog refusals;
    private final Places places;
    private final Function<ServerSession.Client, ServerSession> session;

    private @Nullable Hello hello;
    private @Nullable Challenge challenge;
    private boolean over;

    /** @param session creates the session of an authenticated client */
    ServerHandshake(
            Link link,
            ClientAdmission admission,
            RefusalLog refusals,
            Places places,
            Function<ServerSession.Client, ServerSession> session) {
        this.link = link;
        this.admission = admission;
        this.refusals = refusals;
        this.places = places;
        this.session = session;
    }

    void begin(Duration timeout) {
        places.begun(this);
        link.channel().eventLoop().schedule(() -> onTimeout(timeout), timeout.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Message message) {
        if (over) {
            return;
        }
        Hello said = hello;
        Challenge asked = challenge;
        if (message instanceof Hello first) {
            if (said == null) {
                onHello(first);
            } else {
                refuse("sent HELLO twice", false);
            }
        } else if (message instanceof Proof proof) {
            if (said != null && asked != null) {
                onProof(said, asked, proof);
            } else {
                refuse("sent its authentication proof before the challenge", false);
            }
        } else if (message instanceof Refusal refusal) {
            onRefusal(Link.shown(refusal.why()));
        } else {
            refuse("sent " + message.word() + " before the handshake was over", false);
        }
    }

    private void onHello(Hello received) {
        hello = received;
        String refusal = admission.refusalOf(received, subject());
        if (!refusal.isEmpty()) {
            refuse(refusal, false);
            return;
        }
        Challenge next = admission.challenge(received);
        challenge = next;
        link.send(Envelope.of(next), Claim.ALWAYS);
    }

    private void onProof(Hello said, Challenge asked, Proof proof) {
        Authentication proved = admission.authenticate(said, asked, proof, subject());
        Credential credential = proved == null ? null : admission.credentialOf(proved);
        if (proved == null || credential == null) {
            refuse(admission.unknownSecret(), false);
            return;
        }
        String refusal = admission.refusalOfGroup(said);
        if (!refusal.isEmpty()) {
            refuse(refusal, false);
            return;
        }
        String full = places.take(admission.mayUseReserve(credential));
        if (!full.isEmpty()) {
            refuse(full, true);
            return;
        }
        link.channel().closeFuture().addListener(gone -> places.leave());
        over = true;
        places.ended(this);
        ServerSession next = session.apply(
                new ServerSession.Client(Link.shown(said.name()), credential, () -> admission.credentialOf(proved)));
        link.owner(this, next);
        link.send(Envelope.of(admission.welcome(said, asked, proved)), Claim.ALWAYS);
        next.begin();
    }

    /** Returns the subject of the client's certificate, which TLS has verified; null if it has presented none. */
    private @Nullable X500Principal subject() {
        SslHandler tls = link.channel().pipeline().get(SslHandler.class);
        try {
            return tls != null && tls.engine().getSession().getPeerPrincipal() instanceof X500Principal subject
                    ? subject
                    : null;
        } catch (SSLPeerUnverifiedException noCertificate) {
            return null;
        }
    }

    /** Ends the handshake, because the client refused this server. */
    private void onRefusal(String why) {
        over = true;
        refusals.add(who(), "was aborted by the client: " + why);
        link.close();
    }

    private void onTimeout(Duration timeout) {
        if (!over) {
            refuse(
                    "did not finish its handshake within " + Durations.exact(timeout.toMillis())
                            + " (handshakeTimeout)",
                    true);
        }
    }

    /** Ends the handshake to make room for another one. Any thread. */
    void giveWay(String why) {
        link.channel().eventLoop().execute(() -> {
            if (!over) {
                refuse(why, true);
            }
        });
    }

    private void refuse(String why, boolean passing) {
        over = true;
        refusals.add(who(), "was refused: the client " + why);
        link.refuse("client " + name() + why, passing);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        over = true;
        places.ended(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (over) {
            return;
        }
        if (Faults.peerListens(cause)) {
            refuse("failed the handshake: " + Faults.describe(cause), false);
            return;
        }
        over = true;
        refusals.add(who(), "did not complete: " + Faults.describe(cause));
        link.close();
    }

    private String name() {
        Hello said = hello;
        return said == null ? "" : WireName.printable(said.name(), WireName.CHARACTERS_MAX) + " ";
    }

    private String who() {
        return name() + "(" + link.remote() + ")";
    }
}

package io.nemcon.wire.client;

import io.nemcon.core.text.Durations;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.frame.Claim;
import io.nemcon.wire.frame.Faults;
import io.nemcon.wire.frame.Link;
import io.nemcon.wire.message.Challenge;
import io.nemcon.wire.message.Envelope;
import io.nemcon.wire.message.Hello;
import io.nemcon.wire.message.Message;
import io.nemcon.wire.message.Refusal;
import io.nemcon.wire.message.Welcome;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The client's side of a handshake: Hello, Challenge, Proof, Welcome. It ends in a session, a refusal or a failure, and
 * tells its line once. Event loop only.
 */
final class ClientHandshake extends SimpleChannelInboundHandler<Message> {

    private final Link link;
    private final Introduction introduction;
    private final ClientSecret secret;
    private final WireLimits limits;
    private final Line line;
    private final Hello hello;

    private @Nullable Challenge challenge;
    private boolean over;

    ClientHandshake(Link link, Introduction introduction, ClientSecret secret, WireLimits limits, Line line) {
        this.secret = secret;
        this.link = link;
        this.introduction = introduction;
        this.limits = limits;
        this.line = line;
        this.hello = introduction.hello();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        link.send(Envelope.of(hello), Claim.ALWAYS);
        link.channel()
                .eventLoop()
                .schedule(this::onTimeout, limits.handshakeTimeout().toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Message message) {
        if (over) {
            return;
        }
        Challenge asked = challenge;
        if (message instanceof Challenge received) {
            if (asked == null) {
                onChallenge(received);
            } else {
                refuse("sent its authentication challenge twice");
            }
        } else if (message instanceof Welcome welcome) {
            if (asked != null) {
                onWelcome(asked, welcome);
            } else {
                refuse("sent WELCOME before its authentication challenge");
            }
        } else if (message instanceof Refusal refusal) {
            onRefusal(refusal);
        } else {
            refuse("sent " + message.word() + " before the handshake was over");
        }
    }

    private void onChallenge(Challenge received) {
        String refusal = introduction.refusalOf(received);
        if (!refusal.isEmpty()) {
            refuse(refusal);
            return;
        }
        challenge = received;
        link.send(Envelope.of(introduction.proof(hello, received)), Claim.ALWAYS);
    }

    private void onWelcome(Challenge asked, Welcome welcome) {
        String refusal = introduction.refusalOf(hello, asked, welcome);
        if (!refusal.isEmpty()) {
            refuse(refusal);
            return;
        }
        over = true;
        secret.accepted(introduction.secret());
        ClientCalls session = new ClientCalls(
                link, line.endpoint(), Link.shown(welcome.name()), Link.shown(welcome.group()), limits, line);
        link.owner(this, session);
        link.established();
        line.established(session);
    }

    private void onRefusal(Refusal refusal) {
        over = true;
        link.close();
        String why = "the node refused: " + Link.shown(refusal.why());
        if (refusal.passing()) {
            line.failed(why);
        } else if (!Objects.equals(introduction.secret(), secret.accepted())) {
            line.fallBack(why);
        } else {
            line.refused(why);
        }
    }

    /** Refuses the node, because it is not what it should be. */
    private void refuse(String why) {
        over = true;
        link.refuse("the node " + why, false);
        line.refused("the node " + why);
    }

    private void onTimeout() {
        fail("the handshake did not finish within "
                + Durations.exact(limits.handshakeTimeout().toMillis()) + " (handshakeTimeout)");
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail("the connection was closed during the handshake");
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (over) {
            return;
        }
        if (Faults.peerListens(cause)) {
            refuse("failed the handshake: " + Faults.describe(cause));
        } else if (Faults.tlsRefused(cause)) {
            over = true;
            link.close();
            line.refused(Faults.describe(cause));
        } else {
            fail(Faults.describe(cause));
        }
    }

    private void fail(String why) {
        if (!over) {
            over = true;
            link.close();
            line.failed(why);
        }
    }
}

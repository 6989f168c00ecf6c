package io.nemcon.wire.server;

import io.nemcon.wire.WireName;
import io.nemcon.wire.frame.Link;
import io.nemcon.wire.handshake.Proofs;
import io.nemcon.wire.handshake.Versions;
import io.nemcon.wire.message.Challenge;
import io.nemcon.wire.message.Hello;
import io.nemcon.wire.message.Proof;
import io.nemcon.wire.message.Welcome;
import org.jspecify.annotations.Nullable;

/**
 * A server's rules for admitting clients. A refusal is the end of a sentence that begins with the client's name, and
 * both sides get to see it. Immutable.
 */
final class ClientAdmission {

    private final WireServerConfig config;
    private final @Nullable Proofs proofs;

    ClientAdmission(WireServerConfig config) {
        this.config = config;
        String secret = config.security().secret();
        this.proofs = secret == null ? null : new Proofs(secret);
    }

    /** Returns why a client with this hello is refused before it proves anything; empty if it may go on. */
    String refusalOf(Hello hello) {
        Versions theirs = new Versions(hello.versionMin(), hello.versionMax());
        if (!Versions.OURS.meets(theirs)) {
            return "speaks protocol " + theirs.words() + ", but the node speaks " + Versions.OURS.words();
        }
        if (hello.nonce().length != Proofs.NONCE_BYTES) {
            return "sent a nonce of " + hello.nonce().length + " bytes instead of " + Proofs.NONCE_BYTES;
        }
        if (hello.name().isBlank() || hello.name().length() > WireName.CHARACTERS_MAX) {
            return "must have a name of 1 to " + WireName.CHARACTERS_MAX + " characters";
        }
        if (hello.group().length() > WireName.CHARACTERS_MAX) {
            return "has a group id of more than " + WireName.CHARACTERS_MAX + " characters";
        }
        if (hello.secret() == (proofs != null)) {
            return "";
        }
        return proofs != null
                ? "has no shared secret, but the node requires one: configure the secret on the client"
                : "requires a shared secret, but the node has none: configure the secret on the node";
    }

    Challenge challenge(Hello hello) {
        return Challenge.of(
                Versions.OURS.best(new Versions(hello.versionMin(), hello.versionMax())),
                Proofs.nonce(),
                proofs != null);
    }

    /** Returns why a client with this proof is refused; empty if it is welcome. */
    String refusalOf(Hello hello, Challenge challenge, Proof proof) {
        if (proofs != null && !proofs.verify(proof.proof(), Proofs.Role.CLIENT, hello.said(), challenge.said())) {
            return "does not know this node's shared secret";
        }
        String theirs = hello.group();
        String ours = config.groupHex();
        if (!theirs.isEmpty() && !ours.isEmpty() && !theirs.equalsIgnoreCase(ours)) {
            return "belongs to group " + Link.shown(theirs) + ", but the node belongs to group " + ours;
        }
        return "";
    }

    Welcome welcome(Hello hello, Challenge challenge) {
        Welcome welcome = Welcome.of(config.name(), config.groupHex());
        if (proofs == null) {
            return welcome;
        }
        byte[] proof = proofs.prove(Proofs.Role.SERVER, hello.said(), challenge.said(), welcome.said());
        return welcome.withProof(proof);
    }
}

package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.LockCodec;
import io.nemcon.core.protocol.LockCommand;

/** The part of a snapshot about locks. */
final class LocksSnapshot {

    /** Flags of a claim. Before version 10 of the ledger their byte was a boolean, for {@code LOST} alone. */
    private static final int LOST = 1;

    private static final int JOINED = 2;
    private static final int MINIMUM = 4;

    private LocksSnapshot() {}

    static void write(ByteWriter out, LockTable locks) {
        out.writeVar(locks.lastToken()).writeVar(locks.size());
        locks.inOrder().forEach(claim -> write(out, claim));
    }

    static void read(ByteReader in, LockTable locks) {
        locks.restoreLastToken(in.readVar());
        for (int left = in.readCount(Limits.CLAIMS_MAX); left > 0; left--) {
            locks.enter(read(in));
        }
    }

    private static void write(ByteWriter out, LedgerClaim claim) {
        out.writeVar(claim.session.index()).writeVar(claim.number);
        LockCodec.writeAcquire(out, claim.asked());
        out.writeVar(claim.ticket).writeLong(claim.askedMs).writeLong(claim.upgrades);
        out.writeVar(claim.token).writeLong(claim.grantedMs);
        out.writeVar((claim.lost ? LOST : 0)
                | (claim.joined == null ? 0 : JOINED)
                | (claim.minimumUntilMs == 0 ? 0 : MINIMUM));
        if (claim.joined != null) {
            claim.joined.writeTo(out);
        }
        if (claim.minimumUntilMs != 0) {
            out.writeLong(claim.minimumUntilMs);
        }
        out.writeLong(claim.reservedUntilMs).writeVar(claim.committing.size());
        claim.committing.forEach(gtrid -> gtrid.writeTo(out));
    }

    private static LedgerClaim read(ByteReader in) {
        SessionId session = new SessionId(in.readVar());
        long number = in.readVar();
        LockCommand.Acquire asked = LockCodec.readAcquire(in);
        long ticket = in.readVar();
        long askedMs = in.readLong();
        long upgrades = in.readLong();
        long token = in.readVar();
        long grantedMs = in.readLong();
        int flags = in.readCount(LOST | JOINED | MINIMUM);
        Gtrid joined = (flags & JOINED) == 0 ? null : Gtrid.readFrom(in);
        LedgerClaim claim = new LedgerClaim(session, number, asked, joined, ticket, askedMs);
        claim.upgrades = upgrades;
        claim.token = token;
        claim.grantedMs = grantedMs;
        claim.lost = (flags & LOST) != 0;
        claim.minimumUntilMs = (flags & MINIMUM) == 0 ? 0 : in.readLong();
        claim.reservedUntilMs = in.readLong();
        for (int left = in.readCount(Integer.MAX_VALUE); left > 0; left--) {
            claim.committing.add(Gtrid.readFrom(in));
        }
        return claim;
    }
}

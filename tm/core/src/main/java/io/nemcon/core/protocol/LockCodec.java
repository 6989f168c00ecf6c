package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import java.util.List;

/** Encodes commands, queries and answers about locks, without their tags. */
public final class LockCodec {

    private LockCodec() {}

    public static void writeAcquire(ByteWriter out, LockCommand.Acquire command) {
        out.writeVar(command.thread()).writeVar(command.sequence());
        out.writeVar(command.wants().size());
        for (LockWant want : command.wants()) {
            out.writeString(want.lock().value())
                    .writeVar(inShort(want.permits()))
                    .writeVar(inShort(want.capacity()));
        }
        out.writeBoolean(command.waits()).writeVar(command.delayMs()).writeString(command.note());
    }

    public static LockCommand.Acquire readAcquire(ByteReader in) {
        long thread = in.readVar();
        long sequence = in.readVar();
        List<LockWant> wants = in.readList(LockCommand.Acquire.LOCKS_MAX, LockCodec::readWant);
        return new LockCommand.Acquire(thread, sequence, wants, in.readBoolean(), readInt(in), in.readString());
    }

    private static LockWant readWant(ByteReader in) {
        return new LockWant(new LockName(in.readString()), readPermits(in), readPermits(in));
    }

    /** Returns 0, which takes one byte, for an exclusive lock: most are. */
    private static int inShort(int permits) {
        return permits == LockWant.WHOLE ? 0 : permits;
    }

    private static int readPermits(ByteReader in) {
        int permits = readInt(in);
        return permits == 0 ? LockWant.WHOLE : permits;
    }

    private static int readInt(ByteReader in) {
        return in.readCount(Integer.MAX_VALUE);
    }

    static void writeLock(ByteWriter out, LockAnswer.LockInfo lock) {
        out.writeString(lock.lock().value()).writeVar(lock.capacity());
        out.writeVar(lock.holderCount()).writeList(lock.holders(), LockCodec::writeClaimant);
        out.writeVar(lock.waiterCount()).writeList(lock.waiters(), LockCodec::writeClaimant);
    }

    static LockAnswer.LockInfo readLock(ByteReader in) {
        return new LockAnswer.LockInfo(
                new LockName(in.readString()),
                readInt(in),
                readInt(in),
                AnswerCodec.readList(in, LockCodec::readClaimant),
                readInt(in),
                AnswerCodec.readList(in, LockCodec::readClaimant));
    }

    private static void writeClaimant(ByteWriter out, LockAnswer.Claimant claimant) {
        out.writeVar(claimant.session().index()).writeString(claimant.name()).writeInt(claimant.ttlMs());
        out.writeVar(claimant.claim()).writeVar(claimant.sequence());
        Enums.write(out, claimant.state());
        out.writeVar(claimant.permits()).writeVar(claimant.token());
        out.writeLong(claimant.ageMs()).writeString(claimant.note());
    }

    private static LockAnswer.Claimant readClaimant(ByteReader in) {
        return new LockAnswer.Claimant(
                new SessionId(in.readVar()),
                in.readString(),
                in.readInt(),
                in.readVar(),
                in.readVar(),
                Enums.read(in, LockAnswer.ClaimState.values()),
                readInt(in),
                in.readVar(),
                in.readLong(),
                in.readString());
    }

    static void writeClaim(ByteWriter out, LockAnswer.ClaimInfo claim) {
        out.writeVar(claim.claim());
        Enums.write(out, claim.state());
        out.writeVar(claim.token());
    }

    static LockAnswer.ClaimInfo readClaim(ByteReader in) {
        return new LockAnswer.ClaimInfo(in.readVar(), Enums.read(in, LockAnswer.ClaimState.values()), in.readVar());
    }
}

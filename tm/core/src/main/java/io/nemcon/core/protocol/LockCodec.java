package io.nemcon.core.protocol;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.codec.MalformedBytesException;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import java.util.ArrayList;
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
        int count = in.readCount(LockCommand.Acquire.LOCKS_MAX);
        List<LockWant> wants = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            wants.add(new LockWant(new LockName(in.readString()), readPermits(in), readPermits(in)));
        }
        return new LockCommand.Acquire(thread, sequence, wants, in.readBoolean(), readInt(in), in.readString());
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

    static void writeNumbers(ByteWriter out, List<Long> numbers) {
        out.writeVar(numbers.size());
        numbers.forEach(out::writeVar);
    }

    static List<Long> readNumbers(ByteReader in, int countMax) {
        int count = in.readCount(countMax);
        List<Long> numbers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            numbers.add(in.readVar());
        }
        return numbers;
    }

    static void writeLock(ByteWriter out, LockAnswer.LockInfo lock) {
        out.writeString(lock.lock().value()).writeVar(lock.capacity());
        AnswerCodec.writeList(out.writeVar(lock.holderCount()), lock.holders(), LockCodec::writeClaimant);
        AnswerCodec.writeList(out.writeVar(lock.waiterCount()), lock.waiters(), LockCodec::writeClaimant);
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

    static LockAnswer read(int tag, ByteReader in) {
        return switch (tag) {
            case AnswerCodec.LOCKS ->
                new LockAnswer.Locks(AnswerCodec.readList(in, LockCodec::readLock), in.readBoolean());
            case AnswerCodec.CLAIMS -> new LockAnswer.Claims(AnswerCodec.readList(in, LockCodec::readClaim));
            default -> throw new MalformedBytesException("answer tag " + tag + " is not a known answer about locks");
        };
    }
}

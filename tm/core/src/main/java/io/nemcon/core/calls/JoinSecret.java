package io.nemcon.core.calls;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.jspecify.annotations.Nullable;

/**
 * The secret from which the join keys of one session's transactions are derived. A join key proves that its bearer was
 * called in the transaction, whose id anybody can guess. Immutable.
 *
 * <p>The secret is the random key with which the session was opened, so it costs no command, and nodes of every release
 * store it. A marker in that key says that the session's process knows join keys.
 */
public final class JoinSecret {

    /** Stands for a missing join key. No derived key has this value. */
    public static final long NO_KEY = SessionCommand.Join.NO_KEY;

    /** The upper half of {@link Command.OpenSession#keyLow}. */
    private static final long MARKER = 0x4A4F_494E_0000_0000L;

    private static final long MARKER_BITS = 0xFFFF_FFFF_0000_0000L;

    /** The lowest byte is left out, because a client counts it up if it has to open another session instead. */
    private static final long RANDOM_BITS = 0xFFFF_FF00L;

    private final long high;
    private final long low;

    /** Creates a secret of 88 bits from two random numbers. */
    public JoinSecret(long randomHigh, long randomLow) {
        this.high = randomHigh;
        this.low = MARKER | (randomLow & RANDOM_BITS);
    }

    /** Returns the secret of a session with this key; null if its process is of a release without join keys. */
    public static @Nullable JoinSecret ofSession(long keyHigh, long keyLow) {
        return (keyLow & MARKER_BITS) == MARKER ? new JoinSecret(keyHigh, keyLow) : null;
    }

    /** Returns the command that opens a session with this secret. */
    public Command.OpenSession openSession(SessionKind kind, String name, int ttlMs) {
        return new Command.OpenSession(high, low, kind, name, ttlMs);
    }

    /** Returns the join key of a transaction. The input has a fixed length, so a plain hash is a sound MAC. */
    public long keyOf(Gtrid gtrid) {
        byte[] input = ByteBuffer.allocate(2 * Long.BYTES + Gtrid.LENGTH_BYTES)
                .putLong(high)
                .putLong(low)
                .put(gtrid.toBytes())
                .array();
        try {
            long key = ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(input))
                    .getLong();
            return key == NO_KEY ? 1 : key;
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("every Java platform has SHA-256", missing);
        }
    }
}

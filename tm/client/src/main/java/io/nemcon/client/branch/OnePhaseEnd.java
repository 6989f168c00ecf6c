package io.nemcon.client.branch;

import io.nemcon.core.commit.Ended;
import org.jspecify.annotations.Nullable;

/**
 * Result of a one-phase commit.
 *
 * @param why details as text, for all but COMMITTED
 * @param cause what the driver threw, for the application; null if nothing was
 */
public record OnePhaseEnd(Ended ended, String why, @Nullable Throwable cause) {

    /** The result, as adapters of the first release name it. New ones use {@link Ended}. */
    public enum Kind {
        COMMITTED(Ended.COMMITTED),
        ROLLED_BACK(Ended.ROLLED_BACK),
        HEURISTIC_ROLLBACK(Ended.HEURISTIC_ROLLBACK),
        MIXED(Ended.MIXED),
        UNKNOWN(Ended.UNSETTLED);

        private final Ended ended;

        Kind(Ended ended) {
            this.ended = ended;
        }
    }

    public static final OnePhaseEnd COMMITTED = new OnePhaseEnd(Ended.COMMITTED, "", null);

    /** For adapters of the first release. */
    public OnePhaseEnd(Kind kind, String why, @Nullable Throwable cause) {
        this(kind.ended, why, cause);
    }

    public static OnePhaseEnd rolledBack(String why) {
        return rolledBack(why, null);
    }

    public static OnePhaseEnd rolledBack(String why, @Nullable Throwable cause) {
        return new OnePhaseEnd(Ended.ROLLED_BACK, why, cause);
    }

    public static OnePhaseEnd unknown(String why) {
        return unknown(why, null);
    }

    public static OnePhaseEnd unknown(String why, @Nullable Throwable cause) {
        return new OnePhaseEnd(Ended.UNSETTLED, why, cause);
    }

    /** For adapters of the first release; others ask {@link #ended}. */
    public Kind kind() {
        return switch (ended) {
            case COMMITTED -> Kind.COMMITTED;
            case ROLLED_BACK, LOST -> Kind.ROLLED_BACK;
            case HEURISTIC_ROLLBACK -> Kind.HEURISTIC_ROLLBACK;
            case MIXED -> Kind.MIXED;
            case UNSETTLED -> Kind.UNKNOWN;
        };
    }
}

package io.nemcon.torture.planted;

import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.OutcomeOf;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Outcome;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner.Typing;

/** Bugs that are woven into nodes. The woven code calls the static methods. */
public final class NodePlants {

    /** Of the thread that applies the log. */
    private static boolean leaderIsNew;

    private NodePlants() {}

    public static Answer presumed(Answer truth) {
        return truth instanceof Answer.Outcomes asked
                ? new Answer.Outcomes(
                        asked.outcomes().stream().map(NodePlants::presumed).toList())
                : truth;
    }

    public static List<Long> known(Map<Long, ?> claims, List<Long> tokens) {
        return tokens.stream().filter(claims::containsKey).toList();
    }

    public static void leaderStarted() {
        leaderIsNew = true;
    }

    /** Whether it is the first such question of this ledger since. */
    public static boolean firstSinceLeaderStarted() {
        boolean first = leaderIsNew;
        leaderIsNew = false;
        return first;
    }

    private static OutcomeOf presumed(OutcomeOf truth) {
        return truth.outcome() == Outcome.PENDING || truth.outcome() == Outcome.FORGOTTEN
                ? new OutcomeOf(truth.gtrid(), Outcome.ABORTED, truth.reason(), truth.ownerAlive())
                : truth;
    }

    static final class OnBallot {
        @Advice.OnMethodExit
        static void exit(@Advice.FieldValue(value = "quorum", readOnly = false) int quorum) {
            quorum = 1;
        }
    }

    static final class OnAnswer {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) Answer answer) {
            answer = NodePlants.presumed(answer);
        }
    }

    static final class OnOutcome {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("endReason") EndReason end, @Advice.Return(readOnly = false) Outcome outcome) {
            if (end != null && outcome == Outcome.ABORTED) {
                outcome = Outcome.PENDING;
            }
        }
    }

    static final class OnEnd {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue(value = "committed", readOnly = false, typing = Typing.DYNAMIC) Object committed,
                @Advice.FieldValue(value = "aborted", typing = Typing.DYNAMIC) Object aborted) {
            committed = aborted;
        }
    }

    static final class OnLocksCommitted {
        @Advice.OnMethodEnter
        static void enter(@Advice.Argument(value = 2, readOnly = false) boolean finished) {
            finished = true;
        }
    }

    static final class OnLocksLookedAt {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean held) {
            held = true;
        }
    }

    /** Of what is lost there may be nothing left that could be kept until the commit is finished. */
    static final class OnLocksRelied {
        @Advice.OnMethodEnter
        static void enter(
                @Advice.FieldValue("byToken") Map<Long, ?> claims,
                @Advice.Argument(value = 1, readOnly = false) List<Long> tokens) {
            tokens = NodePlants.known(claims, tokens);
        }
    }

    static final class OnLocksOfEnded {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter() {
            return true;
        }
    }

    static final class OnLocksOfEndedTransactions {
        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static boolean enter(@Advice.Argument(1) long sequence) {
            return sequence == Long.MAX_VALUE; // the end of their session, not of some of them
        }
    }

    static final class OnLeaderStarted {
        @Advice.OnMethodEnter
        static void enter() {
            NodePlants.leaderStarted();
        }
    }

    static final class OnLockRoom {
        @Advice.OnMethodExit
        static void exit(@Advice.Return(readOnly = false) boolean room) {
            room = room || NodePlants.firstSinceLeaderStarted();
        }
    }

    static final class OnLockFirst {
        @Advice.OnMethodExit
        static void exit(
                @Advice.FieldValue("waiters") NavigableMap<Long, ?> waiters,
                @Advice.Return(readOnly = false, typing = Typing.DYNAMIC) Object first) {
            if (waiters != null) {
                first = waiters.lastEntry().getValue();
            }
        }
    }
}

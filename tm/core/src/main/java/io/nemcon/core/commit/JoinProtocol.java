package io.nemcon.core.commit;

import io.nemcon.core.check.Invariant;
import io.nemcon.core.commit.BranchState.State;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.JoinedVote;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The side of a joined session in the end of a transaction that another session began. Takes events and returns steps,
 * as {@link CommitProtocol} does for the owner. Not thread-safe.
 *
 * <pre>
 * ACTIVE       -prepare, no branch->     VOTED (READ_ONLY)
 *              -prepare->                PREPARING    -all YES or READ_ONLY->       VOTED
 *                                                     -one NO or without answer->   GIVING_UP
 *              -giveUp->                 GIVING_UP    -all ended->                  GIVEN_UP (NO)
 *              -prepare, others would see its work->  ANNOUNCING   -the group knows->   PREPARING
 *                                                                  -it does not->       GIVING_UP
 * VOTED        -COMMITTED, ABORTED->     FINISHING    -all ended->                  DONE
 *              -FORGOTTEN->              DONE
 * GIVEN_UP     -any outcome->            DONE
 * </pre>
 *
 * <p>The vote stays the same until the outcome is known, however often it is asked for. Prepared branches are rolled
 * back here only before a vote was handed out to be sent; a branch whose prepare was not answered is left to its
 * resource's agent.
 *
 * <p>This side does not know whether the transaction relies on locks. So branches whose work is seen once they are
 * prepared are always announced.
 */
public final class JoinProtocol implements Step.Answers {

    /** Progress of this session's part; see the class comment. */
    public enum Phase {
        ACTIVE,
        ANNOUNCING,
        PREPARING,
        GIVING_UP,
        GIVEN_UP,
        VOTED,
        FINISHING,
        DONE
    }

    private final SessionId session;
    private final Gtrid gtrid;
    private final BranchStates branches;
    private Phase phase = Phase.ACTIVE;
    private Decision decision = Decision.ABORT;
    private String why = "";
    private @Nullable JoinedVote vote;

    /** @param session the one that has joined */
    public JoinProtocol(SessionId session, Gtrid gtrid) {
        this.session = session;
        this.gtrid = gtrid;
        this.branches = new BranchStates(gtrid);
    }

    /** Returns the session that has joined. */
    public SessionId session() {
        return session;
    }

    public Phase phase() {
        return phase;
    }

    /** Returns the vote to be sent to the leader; null while there is none. */
    public @Nullable JoinedVote vote() {
        return vote;
    }

    /** Whether readers see the outcome in every branch. Work in undo mode is visible from its vote on. */
    public boolean isOutcomeVisible() {
        return phase == Phase.DONE
                && branches.all().stream()
                        .allMatch(branch -> branch.state == State.ENDED
                                || branch.state == State.READ_ONLY
                                || (decision == Decision.COMMIT && branch.participant.visibleOncePrepared()));
    }

    /** Begins phase one: the leader asks for this session's vote. */
    public List<Step> prepare(List<Participant> participants) {
        begin(participants);
        for (BranchState branch : branches.all()) {
            if (!branch.participant.twoPhase()) {
                return giveUp("branch of " + branch.participant.resource()
                        + " can't be prepared, but two-phase commit is required because other processes take"
                        + " part in the transaction");
            }
        }
        List<Step> announce = branches.announce(List.of());
        if (announce.isEmpty()) {
            return prepare();
        }
        phase = Phase.ANNOUNCING;
        return announce;
    }

    private List<Step> prepare() {
        phase = Phase.PREPARING;
        List<Step> steps = branches.ask(branch -> true, Step.Prepare::new);
        return steps.isEmpty() ? allVotesAreIn() : steps;
    }

    @Override
    public List<Step> announced() {
        require(phase == Phase.ANNOUNCING);
        return prepare();
    }

    @Override
    public List<Step> notAnnounced(Reason cause, String description) {
        require(phase == Phase.ANNOUNCING);
        return giveUp(description);
    }

    /** Rolls back work that was never prepared, for this reason. */
    public List<Step> giveUp(List<Participant> participants, String description) {
        begin(participants);
        return giveUp(description);
    }

    @Override
    public List<Step> prepareAnswered(int number, @Nullable Vote answer, Witness witness, String description) {
        require(phase == Phase.PREPARING);
        BranchState branch = branches.answered(number);
        if (answer == null) {
            branch.state = State.UNANSWERED;
        } else {
            branch.state = switch (answer) {
                case YES -> State.PREPARED;
                case READ_ONLY -> State.READ_ONLY;
                case NO -> State.ENDED;
            };
            branch.witness = witness;
        }
        if (answer != Vote.YES && answer != Vote.READ_ONLY && why.isEmpty()) {
            why = description;
        }
        return isOneAsked() ? List.of() : allVotesAreIn();
    }

    private List<Step> allVotesAreIn() {
        boolean agreed = branches.all().stream()
                .allMatch(branch -> branch.state == State.PREPARED || branch.state == State.READ_ONLY);
        if (!agreed) {
            return giveUp(why);
        }
        List<DecidedBranch> prepared = new ArrayList<>();
        for (BranchState branch : branches.all()) {
            if (branch.state == State.PREPARED) {
                prepared.add(branch.named());
            }
        }
        vote = new JoinedVote(session, gtrid, prepared.isEmpty() ? Vote.READ_ONLY : Vote.YES, prepared, "");
        phase = Phase.VOTED;
        return List.of();
    }

    private List<Step> giveUp(String description) {
        why = description;
        phase = Phase.GIVING_UP;
        List<Step> steps = branches.ask(
                branch -> branch.state == State.OPEN || branch.state == State.PREPARED, Step.Rollback::new);
        return steps.isEmpty() ? givenUp() : steps;
    }

    /** Votes NO. Announced branches that are undone are reported, so that no lock waits for them. */
    private List<Step> givenUp() {
        vote = new JoinedVote(session, gtrid, Vote.NO, List.of(), why);
        phase = Phase.GIVEN_UP;
        return branches.report(branch -> branch.announced && branch.isOver());
    }

    /** Takes the outcome from the ledger. */
    public List<Step> decided(Outcome outcome) {
        Invariant.check(
                outcome != Outcome.PENDING,
                "tx %s: branches can't be finished while the outcome is" + " PENDING",
                gtrid);
        if (phase == Phase.GIVEN_UP) {
            Invariant.check(
                    outcome != Outcome.COMMITTED, "tx %s was committed though %s voted no: %s", gtrid, session, why);
        }
        if (phase == Phase.GIVEN_UP || outcome == Outcome.FORGOTTEN) {
            phase = Phase.DONE;
            return List.of();
        }
        require(phase == Phase.VOTED);
        phase = Phase.FINISHING;
        boolean commit = outcome == Outcome.COMMITTED;
        decision = commit ? Decision.COMMIT : Decision.ABORT;
        List<Step> steps =
                branches.ask(branch -> branch.state == State.PREPARED, commit ? Step.Commit::new : Step.Rollback::new);
        return steps.isEmpty() ? finished() : steps;
    }

    @Override
    public List<Step> branchEnded(int number, Ended ended, String description) {
        require(phase == Phase.GIVING_UP || phase == Phase.FINISHING);
        BranchState branch = branches.answered(number);
        branch.state = ended.is(decision)
                ? State.ENDED
                : State.UNSETTLED; // an agent finds it, and opens an incident if need be
        if (isOneAsked()) {
            return List.of();
        }
        if (phase == Phase.FINISHING) {
            return finished();
        }
        return givenUp();
    }

    private List<Step> finished() {
        phase = Phase.DONE;
        return branches.report(branch -> branch.state == State.ENDED || branch.announced && branch.isOver());
    }

    private void begin(List<Participant> participants) {
        require(phase == Phase.ACTIVE);
        branches.add(participants);
    }

    private boolean isOneAsked() {
        return branches.any(branch -> branch.asked);
    }

    private void require(boolean expected) {
        if (!expected) {
            throw new IllegalStateException("internal error: this step is not allowed while the work of session "
                    + session + " in tx " + gtrid + " is " + phase);
        }
    }
}

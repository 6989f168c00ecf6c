package io.nemcon.simulation.exhaustive;

import io.nemcon.core.commit.CommitProtocol;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.commit.Participant;
import io.nemcon.core.commit.Step;
import io.nemcon.core.commit.Told;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The commit protocol of one transaction, from the application's request for the commit on. */
final class Owners extends Machines<Owners.Owner, Owners.Output, Owners.View> {

    /** The protocol, with those of its steps that are not answered. */
    static final class Owner {
        final CommitProtocol protocol;

        /** Bits by number of branch. */
        int prepareAsked;

        int endAsked;
        boolean commits;
        SessionCommand.@Nullable Decide decides;
        LockCommand.@Nullable Announce announces;
        boolean closed;

        Owner(CommitProtocol protocol) {
            this.protocol = protocol;
        }
    }

    /**
     * The visible part of a state.
     *
     * @param closed whether nothing of the transaction is undecided or unanswered here
     * @param commits whether {@code endAsked} stands for commits, and not for rollbacks
     * @param decides the request whose answer it waits for; the same goes for {@code announces}
     */
    record View(
            boolean closed,
            int prepareAsked,
            int endAsked,
            boolean commits,
            SessionCommand.@Nullable Decide decides,
            LockCommand.@Nullable Announce announces) {}

    /**
     * @param told outcome that the application is told; null if it is told nothing
     * @param fault describes a failure; empty if there was none
     */
    record Output(Told.@Nullable Kind told, List<SessionCommand> requests, String fault) {}

    static final int TIME_OVER = 8;
    static final int REFUSED = 9;

    /** The process gives up, and leaves the transaction to the agents. */
    static final int LEFT = 10;

    private static final int ENDED = 11;
    private static final int DECIDED = 30;
    private static final int REASONS = 16;

    /** The group keeps the transaction's lock; below, it does not. */
    static final int ANNOUNCED = 100;

    static final int NOT_ANNOUNCED = 101;

    private static final CanonicalText TEXT = new CanonicalText(Set.of());

    private final int transaction;
    private final boolean undo;

    /** @param undo whether its databases are in undo mode, and it relies on a lock */
    Owners(int transaction, boolean undo) {
        super("owner of T" + (transaction + 1), State.OWNER_BITS);
        this.transaction = transaction;
        this.undo = undo;
    }

    /** A branch's answer to prepare. */
    enum Prepared {
        YES,
        NO,
        UNANSWERED,
        ONLY_READ
    }

    static int prepared(int number, Prepared answer) {
        return number * Prepared.values().length + answer.ordinal();
    }

    static int ended(int number, Ended ended) {
        return ENDED + number * Ended.values().length + ended.ordinal();
    }

    static int decided(Outcome outcome, Reason reason) {
        return DECIDED + outcome.ordinal() * REASONS + reason.ordinal();
    }

    @Override
    Owner make() {
        Owner owner = new Owner(new CommitProtocol(Cast.gtrid(transaction)));
        List<Participant> participants = new ArrayList<>();
        for (int number = 0; number < Cast.DATABASES; number++) {
            participants.add(new Participant(number, Cast.database(number), true, false, undo));
        }
        if (undo) {
            owner.protocol.setFencingTokens(List.of(Cast.TOKEN));
        }
        take(owner, owner.protocol.commit(participants));
        return owner;
    }

    @Override
    Output step(Owner owner, int input) {
        try {
            return take(owner, give(owner, input));
        } catch (RuntimeException | Error fault) { // of a production class: it is what is looked for
            return new Output(null, List.of(), String.valueOf(fault));
        }
    }

    private List<Step> give(Owner owner, int input) {
        CommitProtocol protocol = owner.protocol;
        if (input >= ANNOUNCED) {
            owner.announces = null;
            return input == ANNOUNCED
                    ? protocol.onAnnouncementAccepted()
                    : protocol.onAnnouncementFailed(Reason.LOCK_LOST, "");
        } else if (input >= DECIDED) {
            owner.decides = null;
            int rest = input - DECIDED;
            return protocol.onDecisionLogged(Outcome.values()[rest / REASONS], Reason.values()[rest % REASONS]);
        } else if (input >= ENDED) {
            int number = (input - ENDED) / Ended.values().length;
            owner.endAsked &= ~(1 << number);
            return protocol.onBranchCompleted(number, Ended.values()[(input - ENDED) % Ended.values().length]);
        }
        switch (input) {
            case LEFT -> {
                owner.closed = true;
                return List.of();
            }
            case REFUSED -> {
                owner.decides = null;
                return protocol.onDecisionRefused("a limit");
            }
            case TIME_OVER -> {
                return protocol.onDecisionTimeout();
            }
            default -> {
                int number = input / Prepared.values().length;
                owner.prepareAsked &= ~(1 << number);
                return prepareAnswered(protocol, number, Prepared.values()[input % Prepared.values().length]);
            }
        }
    }

    private List<Step> prepareAnswered(CommitProtocol protocol, int number, Prepared answer) {
        Vote vote = switch (answer) {
            case YES -> Vote.YES;
            case NO -> Vote.NO;
            case ONLY_READ -> Vote.READ_ONLY;
            case UNANSWERED -> null;
        };
        Witness witness = undo ? Witness.UNDO : Cast.witness(Cast.branch(transaction, number));
        return protocol.onPrepareResult(number, vote, vote == Vote.YES ? witness : Witness.NONE, "");
    }

    private static Output take(Owner owner, List<Step> steps) {
        Told.Kind told = null;
        List<SessionCommand> requests = new ArrayList<>();
        for (Step step : steps) {
            if (step instanceof Step.Prepare prepare) {
                owner.prepareAsked |= bitsOf(prepare.branches());
            } else if (step instanceof Step.Commit commit) {
                owner.endAsked |= bitsOf(commit.branches());
                owner.commits = true;
                owner.decides = null;
            } else if (step instanceof Step.Rollback rollback) {
                owner.endAsked |= bitsOf(rollback.branches());
                owner.commits = false;
                owner.decides = null;
            } else if (step instanceof Step.Decide decide) {
                owner.decides = decide.command();
                requests.add(decide.command());
            } else if (step instanceof Step.Announce announce) {
                owner.announces = announce.command();
                requests.add(announce.command());
            } else if (step instanceof Step.ReportFinished report) {
                requests.add(report.command());
            } else if (step instanceof Step.Tell tell) {
                told = tell.result().kind();
            } else {
                throw new IllegalStateException("no such step in this scope: " + step);
            }
        }
        owner.closed |= owner.protocol.phase() == CommitProtocol.Phase.DONE;
        return new Output(told, requests, "");
    }

    private static int bitsOf(List<Integer> branches) {
        int bits = 0;
        for (int number : branches) {
            bits |= 1 << number;
        }
        return bits;
    }

    /** Constant for a closed owner, which gets no more inputs. */
    @Override
    String message(Owner owner) {
        return owner.closed ? "closed" : TEXT.of(owner);
    }

    @Override
    View viewOf(Owner owner) {
        return owner.closed
                ? new View(true, 0, 0, false, null, null)
                : new View(false, owner.prepareAsked, owner.endAsked, owner.commits, owner.decides, owner.announces);
    }
}

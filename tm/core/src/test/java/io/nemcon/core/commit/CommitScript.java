package io.nemcon.core.commit;

import io.nemcon.core.check.CorruptStateError;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Vote;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.transcript.Script;
import io.nemcon.core.transcript.StoryLine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Plays a commit story: events in, steps out, and at the end of each block the phase. A branch goes by the name of its
 * resource.
 */
final class CommitScript implements Script {

    static final Gtrid GTRID = new Gtrid(new GroupId(7), 1, new SessionId(4_096), 1);

    private final CommitProtocol commit = new CommitProtocol(GTRID);
    private List<Participant> participants = List.of();

    @Override
    public List<String> run(List<String> events) {
        List<String> out = new ArrayList<>();
        for (String event : events) {
            try {
                event(new StoryLine(event)).forEach(step -> out.addAll(lines(step)));
            } catch (CorruptStateError | IllegalStateException refused) {
                out.add("refused: "
                        + refused.getMessage().replace(commit.gtrid().toString(), "T"));
            }
        }
        out.add("phase " + commit.phase());
        return out;
    }

    private List<Step> event(StoryLine storyLine) {
        return switch (storyLine.at(0)) {
            case "commit" -> commit.commit(take(storyLine.from(1)));
            case "rollback" ->
                commit.rollback(
                        take(storyLine.from(1)), Reason.valueOf(storyLine.option("reason", "APPLICATION")), "as asked");
            case "decided" ->
                commit.decided(Outcome.valueOf(storyLine.at(1)), Reason.valueOf(storyLine.option("reason", "NONE")));
            case "refused:" -> commit.decideRefused(storyLine.textFrom(1));
            case "handed-out" -> said(commit::propagated);
            case "under-a-lock" -> said(() -> commit.guardedBy(List.of(7L)));
            case "locks-are-kept" -> said(commit::locksAreKept);
            case "locks-need-announcing" -> said(commit::locksNeedAnnouncing);
            case "announced" -> commit.announced();
            case "not-announced:" -> commit.notAnnounced(Reason.valueOf(storyLine.at(1)), storyLine.textFrom(2));
            case "time-up:" -> said(() -> commit.timeUp(storyLine.textFrom(1)));
            case "time" -> commit.timeOver();
            default -> answer(storyLine);
        };
    }

    private static List<Step> said(Runnable word) {
        word.run();
        return List.of();
    }

    /**
     * {@code orders votes YES w1}, {@code orders reads READ_ONLY}, {@code orders one-phase COMMITTED}, {@code orders
     * ends ...}, {@code orders in-part: ...}
     */
    private List<Step> answer(StoryLine storyLine) {
        int number = number(storyLine.at(0));
        String said = storyLine.at(2);
        return switch (storyLine.at(1)) {
            case "votes" ->
                commit.prepareAnswered(
                        number,
                        vote(said),
                        new Witness(said.equals("YES") ? storyLine.textFrom(3) : ""),
                        storyLine.textFrom(3));
            case "reads" -> commit.readOnlyAnswered(number, vote(said), storyLine.textFrom(3));
            case "one-phase" -> commit.onePhaseEnded(Ended.valueOf(said), storyLine.textFrom(3));
            case "decides" -> commit.decidedThere(number, Ended.valueOf(said), storyLine.textFrom(3));
            case "ends" -> commit.branchEnded(number, Ended.valueOf(said), storyLine.textFrom(3));
            case "in-part:" -> {
                commit.partCommitted(number, storyLine.textFrom(2));
                yield List.of();
            }
            default -> throw storyLine.unknown();
        };
    }

    private static Vote vote(String said) {
        return said.equals("nothing") ? null : Vote.valueOf(said);
    }

    /**
     * {@code orders}, {@code audit:reads} for one that looks read-only, {@code queue:one-phase} for one without
     * prepare, {@code stock:undo} for one whose work is seen as soon as it is prepared, {@code orders:decider} for one
     * that can decide, {@code queue:only-decider} if it can't be prepared, {@code stock:dear-decider} if its prepare
     * costs most.
     */
    private List<Participant> take(List<String> names) {
        List<Participant> taken = new ArrayList<>();
        for (String name : names) {
            String[] parts = name.split(":");
            String kind = parts.length > 1 ? parts[1] : "";
            Participant one = new Participant(
                    taken.size(),
                    new ResourceName(parts[0]),
                    !kind.equals("one-phase") && !kind.equals("only-decider"),
                    kind.equals("reads"),
                    kind.equals("undo"));
            taken.add(kind.endsWith("decider") ? one.deciding(kind.equals("dear-decider") ? 2 : 1) : one);
        }
        if (commit.phase() == CommitProtocol.Phase.ACTIVE) {
            participants = taken;
        }
        return taken;
    }

    private int number(String name) {
        for (Participant participant : participants) {
            if (participant.resource().value().equals(name)) {
                return participant.number();
            }
        }
        return 99;
    }

    private String name(int number) {
        return participants.get(number).resource().value();
    }

    /** A line for each branch that the step names, and one for any other step. */
    private List<String> lines(Step step) {
        if (step instanceof Step.EndReadOnly all) {
            return all.branches().stream()
                    .map(one -> "end " + name(one) + " if it only read")
                    .toList();
        } else if (step instanceof Step.Prepare all) {
            return all.branches().stream().map(one -> "prepare " + name(one)).toList();
        } else if (step instanceof Step.Commit all) {
            return all.branches().stream().map(one -> "commit " + name(one)).toList();
        } else if (step instanceof Step.Rollback all) {
            return all.branches().stream().map(one -> "roll back " + name(one)).toList();
        }
        return List.of(line(step));
    }

    private String line(Step step) {
        if (step instanceof Step.CommitOnePhase one) {
            return "commit " + name(one.number()) + " in one phase";
        } else if (step instanceof Step.DecideThere one) {
            return "decide by committing " + name(one.number());
        } else if (step instanceof Step.CarriedOut done) {
            return "what " + name(done.decider()) + " decided is carried out"
                    + (done.left().isEmpty() ? "" : " but for " + message(done.left()));
        } else if (step instanceof Step.LeaveToTheAgents leave) {
            return "leave to the agents " + message(leave.command().branches());
        } else if (step instanceof Step.Decide decide) {
            return "DECIDE " + decide.command().decision()
                    + reason(decide.command().reason()) + ": "
                    + decide.command().branches().stream()
                            .map(CommitScript::message)
                            .collect(Collectors.joining(", "));
        } else if (step instanceof Step.Announce locks
                && locks.command().branches().isEmpty()) {
            return "ANNOUNCE the locks";
        } else if (step instanceof Step.Announce announce) {
            return "ANNOUNCE "
                    + announce.command().branches().stream()
                            .map(CommitScript::message)
                            .collect(Collectors.joining(", "));
        } else if (step instanceof Step.ReportFinished report) {
            return "report finished: "
                    + report.command().branches().stream()
                            .map(FinishedBranch::branch)
                            .map(branch -> name(branch.number()))
                            .collect(Collectors.joining(", "));
        } else if (step instanceof Step.Tell tell) {
            Told told = tell.told();
            return "tell " + told.kind() + reason(told.reason()) + (told.why().isEmpty() ? "" : ": " + told.why());
        }
        throw new IllegalArgumentException("no words for " + step);
    }

    private static String message(List<DecidedBranch> branches) {
        return branches.stream().map(CommitScript::message).collect(Collectors.joining(", "));
    }

    private static String message(DecidedBranch branch) {
        return branch.resource()
                + (branch.witness().isPresent() ? " " + branch.witness().evidence() : "");
    }

    private static String reason(Reason reason) {
        return reason == Reason.NONE ? "" : " (" + reason + ")";
    }
}

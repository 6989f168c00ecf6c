package io.nemcon.core.recovery;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.OutcomeOf;
import io.nemcon.core.protocol.Answer.Unfinished;
import io.nemcon.core.protocol.Answer.UnfinishedBranch;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.transcript.Script;
import io.nemcon.core.transcript.StoryLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs a transcript against the {@link RecoveryProtocol} of the resource {@code orders}: parses each line as a
 * response, and prints the resulting steps. {@code t1} and {@code t2} are this coordinator group's branches in that
 * resource, {@code d1} is one that may have a last resource, {@code m1} one with messages, {@code foreign1} belongs to another group, {@code stock1}
 * to another resource, and any other name to another transaction manager.
 */
final class RecoveryScript implements Script {

    private static final GroupId GROUP = new GroupId(7);
    private static final ResourceName ORDERS = new ResourceName("orders");

    private final Map<String, Listed> branchesByName = new LinkedHashMap<>();
    private RecoveryProtocol recovery = new RecoveryProtocol(GROUP, ORDERS, true, RecoverySettings.DEFAULTS);

    private long nowMs = 1_000_000;

    @Override
    public List<String> run(List<String> events) {
        List<String> out = new ArrayList<>();
        for (String event : events) {
            if (event.equals("oldest")) {
                out.add("the oldest has been prepared for " + recovery.oldestPreparedAgeMs() + " ms");
                continue;
            }
            try {
                applyEvent(new StoryLine(event)).forEach(step -> out.add(formatStep(step)));
            } catch (IllegalStateException refused) {
                out.add("refused: " + refused.getMessage());
            }
        }
        return out;
    }

    private List<RecoveryStep> applyEvent(StoryLine storyLine) {
        return switch (storyLine.at(0)) {
            case "no-witness" -> {
                recovery = new RecoveryProtocol(GROUP, ORDERS, false, RecoverySettings.DEFAULTS);
                yield List.of();
            }
            case "time" -> {
                nowMs += StoryLine.milliseconds(storyLine.at(1));
                yield List.of();
            }
            case "begin" ->
                recovery.beginRound(
                        nowMs, storyLine.from(1).contains("disconnected") ? Set.of(new SessionId(4_096)) : Set.of());
            case "abandon" -> {
                recovery.abandonRound();
                yield List.of();
            }
            case "unfinished" -> recovery.onUnfinishedBranches(parseUnfinished(storyLine));
            case "prepared" ->
                recovery.onPreparedBranches(storyLine.from(1).stream()
                        .map(this::parsePreparedBranch)
                        .toList());
            case "outcomes" ->
                recovery.onOutcomes(
                        storyLine.from(1).stream().map(this::parseOutcome).toList());
            case "settled" ->
                recovery.onLastResourceOutcomes(
                        storyLine.from(1).stream().map(Outcome::valueOf).toList());
            case "left" -> recovery.onUnfinishedOfTransactions(parseLeft(storyLine));
            case "witness" ->
                recovery.onCommitMarkerStatus(parseBranchId(storyLine.at(1)), Testimony.valueOf(storyLine.at(2)));
            default -> applyCommandResult(storyLine);
        };
    }

    /**
     * Applies a line with the result of a command: {@code t1 was-committed}, {@code t1 was-rolled-back} or {@code t1
     * failed}. {@code t1 had-ended COMMITTED rollback} means that a rollback found a heuristic commit.
     */
    private List<RecoveryStep> applyCommandResult(StoryLine storyLine) {
        Listed prepared = branchesByName.get(storyLine.at(0));
        if (storyLine.at(1).equals("had-ended")) {
            RecoveryStep step = storyLine.at(3).equals("rollback")
                    ? new RecoveryStep.Rollback(prepared)
                    : new RecoveryStep.Commit(prepared);
            return recovery.onHeuristicOutcome(step, Heuristic.valueOf(storyLine.at(2)), "heuristic");
        }
        if (storyLine.at(1).equals("is-not-undone:")) {
            return recovery.onUndoBlocked(new RecoveryStep.Rollback(prepared), storyLine.textFrom(2));
        }
        RecoveryStep command = storyLine.at(1).equals("was-rolled-back")
                ? new RecoveryStep.Rollback(prepared)
                : new RecoveryStep.Commit(prepared);
        return recovery.onCommandCompleted(command, !storyLine.at(1).equals("failed"));
    }

    /**
     * Parses unfinished branches such as {@code t1:COMMIT:w1:alive:500ms}. The parts after the decision are optional.
     */
    private Unfinished parseUnfinished(StoryLine storyLine) {
        List<UnfinishedBranch> branches = new ArrayList<>();
        for (String item : storyLine.from(1)) {
            List<String> parts = List.of(item.split(":"));
            BranchId id = parseBranchId(parts.get(0));
            branchesByName.putIfAbsent(parts.get(0), new Listed(id, id.toString(), 0));
            String evidence = parts.stream()
                    .filter(part -> part.startsWith("w") || part.equals("undo"))
                    .findFirst()
                    .orElse("");
            String ago = parts.stream()
                    .filter(part -> part.matches("[0-9]+[a-z]+"))
                    .findFirst()
                    .orElse("0ms");
            branches.add(new UnfinishedBranch(
                    parseBranchId(parts.get(0)),
                    Decision.valueOf(parts.get(1)),
                    new Witness(evidence),
                    parts.contains("alive"),
                    StoryLine.milliseconds(ago)));
        }
        return new Unfinished(
                storyLine.number("index", 50), storyLine.option("scan", "no").equals("wanted"), branches);
    }

    /** Parses the unfinished branches of transactions, such as {@code m1 stock1 m2}. */
    private static Map<Gtrid, List<DecidedBranch>> parseLeft(StoryLine storyLine) {
        Map<Gtrid, List<DecidedBranch>> left = new LinkedHashMap<>();
        for (String name : storyLine.from(1)) {
            BranchId id = parseBranchId(name);
            ResourceName resource = name.startsWith("stock") ? new ResourceName("stock") : ORDERS;
            left.computeIfAbsent(id.gtrid(), first -> new ArrayList<>())
                    .add(new DecidedBranch(resource, id.number(), Witness.NONE));
        }
        return left;
    }

    /** Parses a prepared branch such as {@code t1:500ms}, {@code t1:500ms:one-phase} or {@code t1:at-work}. */
    private Listed parsePreparedBranch(String item) {
        String[] parts = item.split(":");
        BranchId branch = parseBranchId(parts[0]);
        boolean atWork = item.endsWith(":at-work");
        Listed entry = new Listed(
                branch,
                branch == null ? parts[0] : branch.toString(),
                parts.length > 1 && !atWork ? StoryLine.milliseconds(parts[1]) : 0,
                atWork,
                DeciderTag.UNKNOWN,
                item.endsWith(":one-phase"));
        branchesByName.put(parts[0], entry);
        return entry;
    }

    /** Parses an outcome such as {@code t1:COMMITTED} or {@code t1:PENDING:alive}. */
    private OutcomeOf parseOutcome(String item) {
        List<String> parts = List.of(item.split(":"));
        return new OutcomeOf(
                parseBranchId(parts.get(0)).gtrid(),
                Outcome.valueOf(parts.get(1)),
                Reason.NONE,
                parts.contains("alive"));
    }

    private static BranchId parseBranchId(String name) {
        if (!name.matches("(t|d|m|foreign|stock)[0-9]+")) {
            return null;
        }
        long sequence = Long.parseLong(name.replaceAll("[a-z]", ""));
        GroupId group = name.startsWith("foreign") ? new GroupId(99) : GROUP;
        ResourceName resource = name.startsWith("stock") ? new ResourceName("stock") : ORDERS;
        BranchId branch = BranchId.of(new Gtrid(group, 1, new SessionId(4_096), sequence), resource, 0);
        return name.startsWith("d") ? branch.decidedElsewhere() : name.startsWith("m") ? branch.inBroker() : branch;
    }

    private static String shortNameOf(BranchId branch) {
        String kind = !branch.gtrid().group().equals(GROUP)
                ? "foreign"
                : branch.resourceHash() != ORDERS.hash() ? "stock" : branch.mayBeDecidedElsewhere() ? "d" : "t";
        return (BranchId.isOfBroker(branch.number()) ? "m" : kind)
                + branch.gtrid().sequence();
    }

    private static String shortNameOf(String text) {
        BranchId branch = BranchId.parse(text);
        return branch == null ? text : shortNameOf(branch);
    }

    private String formatStep(RecoveryStep step) {
        if (step instanceof RecoveryStep.QueryUnfinished) {
            return "ask the group what is unfinished";
        } else if (step instanceof RecoveryStep.ListPrepared) {
            return "list what is prepared";
        } else if (step instanceof RecoveryStep.QueryOutcomes query) {
            return "ask the group about " + formatTransactions(query.gtrids());
        } else if (step instanceof RecoveryStep.Settle settle) {
            return "have databases asked about " + formatTransactions(settle.gtrids());
        } else if (step instanceof RecoveryStep.QueryTransactions query) {
            return "ask the group what is left of " + formatTransactions(query.gtrids());
        } else if (step instanceof RecoveryStep.WaitExpired expired) {
            return "warn that " + shortNameOf(expired.branch().text()) + " no longer waits for " + expired.databases();
        } else if (step instanceof RecoveryStep.Commit commit) {
            return "commit " + shortNameOf(commit.prepared().text());
        } else if (step instanceof RecoveryStep.Rollback rollback) {
            return "roll back " + shortNameOf(rollback.prepared().text());
        } else if (step instanceof RecoveryStep.AskWitness ask) {
            return "ask witness " + ask.commitMarker().evidence() + " of " + shortNameOf(ask.branch());
        } else if (step instanceof RecoveryStep.Inquire inquire) {
            return "have the owner asked about " + formatTransactions(inquire.gtrids());
        } else if (step instanceof RecoveryStep.Report report) {
            return formatReport(report.command());
        } else if (step instanceof RecoveryStep.Forget forget) {
            return "let it forget " + shortNameOf(forget.branch().text());
        } else if (step instanceof RecoveryStep.RoundEnded ended) {
            return "round over, " + ended.remainingBranches() + " left";
        }
        throw new IllegalArgumentException("no words for " + step);
    }

    private static String formatTransactions(List<Gtrid> gtrids) {
        return gtrids.stream().map(gtrid -> "t" + gtrid.sequence()).collect(Collectors.joining(", "));
    }

    private static String formatReport(SessionCommand command) {
        if (command instanceof SessionCommand.Finished finished) {
            return "report finished: "
                    + finished.branches().stream()
                            .map(FinishedBranch::branch)
                            .map(RecoveryScript::shortNameOf)
                            .collect(Collectors.joining(", "));
        } else if (command instanceof SessionCommand.Scanned scanned) {
            return "report scanned through " + scanned.throughIndex();
        } else if (command instanceof SessionCommand.OpenIncident incident) {
            return "incident " + incident.kind() + ", " + shortNameOf(incident.branch()) + ": "
                    + incident.evidence().replace(incident.branch(), shortNameOf(incident.branch()));
        }
        throw new IllegalArgumentException("no words for " + command);
    }
}

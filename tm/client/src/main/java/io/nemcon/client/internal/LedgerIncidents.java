package io.nemcon.client.internal;

import io.nemcon.client.incident.ChangeRefusedException;
import io.nemcon.client.incident.Incident;
import io.nemcon.client.incident.Incidents;
import io.nemcon.client.incident.OperatorRequest;
import io.nemcon.core.id.ForeignText;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.text.Durations;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.GroupException.Knowledge;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Lists a ledger's incidents, and sends an operator's commands to an embedded one. They are the commands of the command
 * line, and the ledger alone decides whether to refuse them. Thread-safe.
 */
public final class LedgerIncidents implements Incidents {

    private final Host host;
    private final GroupChannel channel;
    private final boolean embedded;
    private final Duration timeout;

    public LedgerIncidents(Host host, GroupChannel channel, boolean embedded, Duration timeout) {
        this.host = host;
        this.channel = channel;
        this.embedded = embedded;
        this.timeout = timeout;
    }

    @Override
    public List<Incident> open() {
        return open(OperatorCalls.JAVA);
    }

    /** @param calls how the advice writes the actions for an embedded ledger */
    public List<Incident> open(OperatorCalls calls) {
        Answer.Incidents page = (Answer.Incidents) await(channel.query(Query.Incidents.open()));
        return page.incidents().stream()
                .map(info -> describe(info, embedded ? calls : OperatorCalls.COMMAND_LINE))
                .toList();
    }

    /** Adds the meaning and the advice to an incident of the ledger. */
    public static Incident describe(IncidentInfo info, OperatorCalls calls) {
        return new Incident(
                info.incident(),
                info.kind().name(),
                info.resource().value(),
                ForeignText.shown(info.branch()),
                Objects.requireNonNullElse(IncidentAdvice.tx(info), ""),
                ForeignText.shown(info.evidence()),
                Instant.ofEpochMilli(info.openedMs()),
                IncidentAdvice.meaning(info),
                IncidentAdvice.whatToDo(info, calls));
    }

    @Override
    public void close(long incident, OperatorRequest request) {
        send(new OperatorCommand.CloseIncident(incident), request, OperatorCalls.COMMAND_LINE.close(incident));
    }

    @Override
    public void resolve(String transaction, Resolution decision, OperatorRequest request) {
        Gtrid gtrid = IncidentAdvice.parseTx(transaction);
        if (gtrid == null) {
            throw new IllegalArgumentException("'" + ForeignText.shown(transaction)
                    + "' is not a transaction id: use the 56 hexadecimal digits from the incident, or a branch id");
        }
        Decision decided = switch (decision) {
            case COMMIT -> Decision.COMMIT;
            case ROLLBACK -> Decision.ABORT;
        };
        send(
                new OperatorCommand.Resolve(gtrid, decided),
                request,
                OperatorCalls.COMMAND_LINE.resolve(gtrid.toString(), decision));
    }

    @Override
    public void declareRestored(long incident, Restored restored, OperatorRequest request) {
        RestoreScope scope = switch (restored) {
            case ONLY_THIS_DATABASE -> RestoreScope.ONLY_THIS_DATABASE;
            case SEVERAL_DATABASES -> RestoreScope.SEVERAL_DATABASES;
        };
        send(
                new OperatorCommand.DeclareRestore(incident, scope),
                request,
                OperatorCalls.COMMAND_LINE.declareRestored(incident, restored));
    }

    @Override
    public void removeResource(String resource, boolean settled, OperatorRequest request) {
        send(
                new OperatorCommand.RemoveResource(new ResourceName(resource), settled),
                request,
                OperatorCalls.COMMAND_LINE.removeResource(resource) + (settled ? " --settled" : ""));
    }

    private void send(OperatorCommand body, OperatorRequest request, String commandLine) {
        if (!embedded) {
            throw new ChangeRefusedException(
                    "an application cannot change the ledger of a group; use the command line: " + commandLine);
        }
        Command.FromOperator command = new Command.FromOperator(request.who(), request.reason(), body);
        String refusal = request.dryRun()
                ? ((Answer.Rehearsed) await(channel.query(new Query.Rehearse(command)))).refusal()
                : refusalIn(await(channel.propose(command)));
        if (!refusal.isEmpty()) {
            throw new ChangeRefusedException(withHint(refusal));
        }
    }

    private static String refusalIn(Result result) {
        return switch (result) {
            case Result.Refused refused -> refused.why();
            case Result.Done _, Result.Decided _, Result.NotApplicable _ -> "";
            default -> throw new GroupException(Knowledge.UNKNOWN, "unexpected answer of the ledger: " + result);
        };
    }

    /** The ledger's refusals name commands. It cannot change these texts, because its audit log stores them. */
    private static String withHint(String refusal) {
        return refusal.contains("nemcon ")
                ? refusal
                        + ". The command line works on an embedded ledger only while no application holds it; the advice of each open"
                        + " incident shows what to use instead"
                : refusal;
    }

    private <T> T await(CompletableFuture<T> answer) {
        try {
            return host.await(answer, timeout.toNanos());
        } catch (ExecutionException failed) {
            Knowledge knowledge =
                    failed.getCause() instanceof GroupException known ? known.knowledge() : Knowledge.UNKNOWN;
            Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
            throw new GroupException(knowledge, "the request about incidents failed: " + cause.getMessage(), cause);
        } catch (TimeoutException late) {
            throw new GroupException(
                    Knowledge.UNKNOWN, "the ledger did not answer within " + Durations.exact(timeout.toMillis()), late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new GroupException(Knowledge.UNKNOWN, "interrupted while waiting for the ledger", interrupted);
        }
    }
}

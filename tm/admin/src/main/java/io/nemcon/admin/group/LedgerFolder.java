package io.nemcon.admin.group;

import io.nemcon.client.group.EmbeddedGroup;
import io.nemcon.core.protocol.AnswerCodec;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.QueryCodec;
import io.nemcon.core.protocol.ResultCodec;
import io.nemcon.node.GroupException;
import io.nemcon.node.LedgerProtocol;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.OutboxProblem;
import io.nemcon.node.recent.ReportHistory;
import io.nemcon.node.recent.TransactionEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The embedded ledger of an application that does not run, which answers an operator's requests in a leader's place. */
final class LedgerFolder implements AutoCloseable {

    private final EmbeddedGroup ledger;

    private LedgerFolder(EmbeddedGroup ledger) {
        this.ledger = ledger;
    }

    static LedgerFolder open(Path folder, Duration timeout) throws AskFailedException {
        if (!LocalLog.existsIn(folder)) {
            throw AskFailedException.missing("there is no ledger in " + folder + ", or this user may not read it: name"
                    + " the folder that has the file FORMAT, which the application's error message and its log name");
        }
        requireOwner(folder);
        try {
            return new LedgerFolder(EmbeddedGroup.open(
                    Host.real(), "operator", LocalLog.ofAnotherProgram(folder), folder.toString(), timeout));
        } catch (GroupException refused) {
            throw AskFailedException.refused(refused);
        }
    }

    /** A log replaces files whenever it is opened, and only their owner may read them. */
    private static void requireOwner(Path folder) throws AskFailedException {
        try {
            Path probe = Files.createTempFile("nemcon", ".owner");
            UserPrincipal self = Files.getOwner(probe);
            Files.delete(probe);
            UserPrincipal owner = Files.getOwner(folder.resolve("FORMAT"));
            if (!owner.equals(self)) {
                throw new AskFailedException(
                        ExitCodes.FAILED,
                        "the ledger in " + folder + " belongs to " + owner.getName() + ", who could not read the files"
                                + " that " + self.getName() + " writes: run this command as " + owner.getName());
            }
        } catch (IOException failed) {
            throw new AskFailedException(ExitCodes.FAILED, "the owner of " + folder + " can't be checked: " + failed);
        }
    }

    /** Answers a method of {@link LedgerProtocol}. What a leader keeps only in memory has ended with the application. */
    CompletableFuture<byte[]> ask(int method, byte[] request) {
        return switch (method) {
            case LedgerProtocol.QUERY ->
                ledger.query(QueryCodec.decode(request)).thenApply(AnswerCodec::encode);
            case LedgerProtocol.PROPOSE ->
                ledger.propose(CommandCodec.decode(request)).thenApply(ResultCodec::encode);
            case LedgerProtocol.EVENTS -> CompletableFuture.completedFuture(TransactionEvent.encode(List.of()));
            case LedgerProtocol.REPORTS -> CompletableFuture.completedFuture(AgentReport.encode(List.of()));
            case LedgerProtocol.OUTBOX_PROBLEMS -> CompletableFuture.completedFuture(OutboxProblem.encode(List.of()));
            case LedgerProtocol.REPORT_HISTORY ->
                CompletableFuture.completedFuture(new ReportHistory(0, List.of()).toBytes());
            default ->
                CompletableFuture.failedFuture(new GroupException(
                        GroupException.Knowledge.REFUSED, "this needs a group, not a ledger folder"));
        };
    }

    @Override
    public void close() {
        ledger.close();
    }
}

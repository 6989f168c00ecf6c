package io.nemcon.torture.ledger;

import io.nemcon.client.AgentPort;
import io.nemcon.client.Nemcon;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Query;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.RecordFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries the embedded ledger of a child process, which has no port. The request is a line on the child's standard
 * input. The answer is a file, because the child's standard output already has a reader.
 */
public final class LedgerProbe {

    /** @param locks names of the locks that somebody holds or waits for */
    public record Report(Backlog backlog, List<String> locks) {}

    private static final Logger LOG = LoggerFactory.getLogger(LedgerProbe.class);
    private static final String REQUEST = "probe ";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final int LOCKS_MAX = 100;

    private LedgerProbe() {}

    /**
     * Asks the child. Returns empty if it does not answer within a few seconds.
     *
     * @param folder for the file of the answer
     */
    public static Optional<Report> ask(ChildProcess child, Path folder) throws IOException, InterruptedException {
        Path file = folder.resolve("probe-" + System.nanoTime());
        child.tell(REQUEST + file);
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!Files.exists(file)) {
            if (!child.isAlive() || System.nanoTime() > deadline) {
                return Optional.empty();
            }
            Thread.sleep(POLL_INTERVAL.toMillis());
        }
        Report report = RecordFile.read(file, Report.class);
        Files.delete(file);
        return Optional.of(report);
    }

    public static boolean isRequest(String line) {
        return line.startsWith(REQUEST);
    }

    /** Answers a request, in the child. */
    public static void answer(String request, Nemcon nemcon) {
        Path file = Path.of(request.substring(REQUEST.length()));
        Path partial = Path.of(file + ".partial");
        try {
            RecordFile.write(partial, read(nemcon.agentPort()));
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException | CompletionException e) {
            LOG.warn("the state of the ledger could not be reported", e);
        }
    }

    private static Report read(AgentPort ledger) {
        Answer.Status status = (Answer.Status) ledger.query(new Query.Status()).join();
        LockAnswer.Locks locks = (LockAnswer.Locks)
                ledger.query(new LockQuery.Locks("", "", LOCKS_MAX)).join();
        return new Report(
                new Backlog(status.transactionsUnfinished(), status.incidentsOpen()),
                locks.locks().stream().map(lock -> lock.lock().value()).toList());
    }
}

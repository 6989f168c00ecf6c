package io.nemcon.client.joined;

import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.session.LockClaim;
import io.nemcon.client.transaction.Environment;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.Terminator;
import io.nemcon.client.transaction.TransactionDeadline;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * A transaction that another process began and this process has joined. Writes in it have risks of their own.
 */
final class JoinedTransaction extends GlobalTransaction {

    /** Matches a lock's name from its first separator or digit on, which usually is the id of a row. */
    private static final Pattern VARIABLE_PART = Pattern.compile("[^\\p{L}._-].*", Pattern.DOTALL);

    /** Whether a call has come that Nemcon watches for repeats and lost replies: a numbered one, or a broadcast. */
    private volatile boolean hasWatchedCall;

    JoinedTransaction(
            Gtrid gtrid,
            SessionId session,
            int joinIndex,
            TransactionDeadline deadline,
            Environment environment,
            Function<GlobalTransaction, Terminator> terminatorFactory) {
        super(gtrid, session, joinIndex, deadline, environment, terminatorFactory);
    }

    /** Notes a numbered call or a broadcast. Threads that join without a number may then be continuing its work. */
    void onWatchedCall() {
        hasWatchedCall = true;
    }

    @Override
    public void checkRisksOfChange() throws SQLException {
        RiskRegistry risks = environment().risks();
        if (!hasWatchedCall) {
            risks.checkStatement(
                    RiskKind.UNNUMBERED_CALL,
                    "",
                    "This process writes in a transaction that it has joined without the header " + NumberedCall.HEADER
                            + ", so a repeated request would do its work twice");
        }
        checkThreadLocks(environment().threadLocks().ofThisThread());
        checkThreadLocks(environment().threadLocks().keptBy(gtrid())); // JPA writes after the method has unlocked.
    }

    private void checkThreadLocks(List<LockClaim> claims) throws SQLException {
        for (LockClaim claim : claims) {
            String name = claim.acquire().wants().get(0).lock().value();
            environment()
                    .risks()
                    .checkStatement(
                            RiskKind.THREAD_LOCK_IN_SERVICE,
                            VARIABLE_PART.matcher(name).replaceFirst(""),
                            "The lock " + name + " was taken for a thread that writes in a joined transaction, so the"
                                    + " commit would not depend on that lock");
        }
    }
}

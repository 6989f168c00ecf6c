package io.nemcon.client.joined;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinRefusedException.Kind;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.transaction.GlobalTransaction;
import io.nemcon.client.transaction.RollbackCause;
import io.nemcon.client.transaction.ServiceIdentity;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Creates the exceptions with which a call is refused. */
final class JoinRefusals {

    private JoinRefusals() {}

    /** Waits for the group's answer to a request that a join needs, and refuses the call if there is none. */
    static <T> T await(Host host, Gtrid gtrid, CompletableFuture<T> answer, long timeoutNanos) {
        try {
            return host.await(answer, Math.max(0, timeoutNanos));
        } catch (ExecutionException failed) {
            boolean refused = failed.getCause() instanceof GroupException known
                    && known.knowledge() == GroupException.Knowledge.REFUSED;
            throw new JoinRefusedException(
                    refused ? Kind.REFUSED : Kind.UNREACHABLE, notJoined(gtrid) + failed.getCause(), failed);
        } catch (TimeoutException unanswered) {
            throw unanswered(gtrid, unanswered);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new JoinRefusedException(
                    Kind.UNREACHABLE, notJoined(gtrid) + "the thread was interrupted", interrupted);
        }
    }

    static JoinRefusedException unanswered(Gtrid gtrid, Exception cause) {
        String why = Objects.requireNonNullElse(cause.getMessage(), "the group has not answered in time");
        return new JoinRefusedException(Kind.UNREACHABLE, notJoined(gtrid) + why, cause);
    }

    /** Explains the ledger's answer to a join that it has not accepted. */
    static JoinRefusedException of(Gtrid gtrid, Result result) {
        return switch (result) {
            case Result.Decided decided ->
                new JoinRefusedException(
                        Kind.OVER,
                        notJoined(gtrid)
                                + (decided.outcome() == Outcome.FORGOTTEN
                                        ? "this process's group does not know it: it ended long ago, or belongs to"
                                                + " another group"
                                        : "it is " + decided.outcome() + " already"));
            case Result.NotApplicable _ -> wrongKey(gtrid);
            case Result.Refused refusal -> new JoinRefusedException(Kind.REFUSED, notJoined(gtrid) + refusal.why());
            default -> new JoinRefusedException(Kind.UNREACHABLE, notJoined(gtrid) + "the group answered " + result);
        };
    }

    static JoinRefusedException wrongKey(Gtrid gtrid) {
        return new JoinRefusedException(
                Kind.MALFORMED,
                notJoined(gtrid) + "the header " + TransactionContext.HEADER + " has a wrong join key, so it does not"
                        + " come from that transaction. Send the header as Nemcon has issued it");
    }

    static JoinRefusedException missingKey(Gtrid gtrid) {
        return new JoinRefusedException(
                Kind.MALFORMED,
                notJoined(gtrid) + "the header " + TransactionContext.HEADER + " has no join key, so upgrade every node"
                        + " and application that is older than Nemcon dbe6365, and pass the header on unchanged");
    }

    static JoinRefusedException stopping(Gtrid gtrid) {
        return new JoinRefusedException(
                Receipt.Kind.STOPPING,
                "tx " + gtrid + " can't be joined, because this instance is shutting down: call another instance");
    }

    static JoinRefusedException sessionEnded(Gtrid gtrid) {
        return new JoinRefusedException(
                Kind.OVER, "tx " + gtrid + " takes no more work here: the session that joined it has ended");
    }

    static JoinRefusedException completing(Gtrid gtrid) {
        return new JoinRefusedException(
                Kind.OVER,
                "tx " + gtrid
                        + " takes no more work here: its commit or rollback has begun, or its work was rolled back");
    }

    static JoinRefusedException wrongInstance(Gtrid gtrid, ServiceIdentity identity) {
        return new JoinRefusedException(
                Receipt.Kind.MISDIRECTED,
                "tx " + gtrid + " has reached a second instance of '" + identity.name() + "': "
                        + ServiceIdentity.WRONG_INSTANCE_MESSAGE);
    }

    static JoinRefusedException continuedAtWrongInstance(Gtrid gtrid) {
        return new JoinRefusedException(
                Kind.OVER, "tx " + gtrid + " can't go on here: " + ServiceIdentity.WRONG_INSTANCE_MESSAGE);
    }

    /** Also marks the transaction for rollback, because the caller has missed the response to work that may be done. */
    static JoinRefusedException repeated(GlobalTransaction transaction, String target) {
        String reason = target + " was sent twice, by a library or proxy that repeats calls, and its work may have"
                + " been done already";
        transaction.markForRollback(new RollbackCause(Reason.APPLICATION, reason));
        return new JoinRefusedException(
                Kind.OVER, reason + ": " + transaction + " can only roll back, so repeat the whole transaction");
    }

    private static String notJoined(Gtrid gtrid) {
        return "tx " + gtrid + " can't be joined: ";
    }
}

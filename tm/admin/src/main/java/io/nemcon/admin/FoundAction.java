package io.nemcon.admin;

import io.nemcon.admin.group.ActionJson;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Members;
import io.nemcon.server.members.MemberRequest;
import io.nemcon.server.peer.Founding;
import io.nemcon.server.peer.PeerReport;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireException;
import io.nemcon.wire.WireStatus;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;

/**
 * The founding of a new group. It may be repeated without harm.
 *
 * @param changed false if the group existed already
 */
public record FoundAction(boolean changed, Members members) {

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(3);
    private static final long RETRY_MS = 200;

    /** Asks the given nodes in turn until one accepts, because some may still be starting. Then waits for a leader. */
    public static FoundAction run(GroupClient client) throws AskFailedException, InterruptedException {
        long deadline = System.nanoTime() + client.timeout().toNanos();
        AskFailedException refusal = null;
        for (int attempt = 0; ; attempt++) {
            WireEndpoint node =
                    client.endpoints().get(attempt % client.endpoints().size());
            try {
                byte[] answer = client.nodes()
                        .call(node, PeerReport.SERVICE, PeerReport.FOUND, new byte[0], ANSWER_TIMEOUT)
                        .get();
                boolean changed = PeerReport.fromBytes(answer).founding() != Founding.DONE;
                return new FoundAction(changed, changed ? awaitLedgerVersion(client) : members(client, false));
            } catch (ExecutionException failed) {
                boolean refused = isRefusal(failed);
                if (refused || refusal == null || refusal.exitCode() != ExitCodes.FAILED) {
                    refusal = new AskFailedException(
                            refused ? ExitCodes.FAILED : ExitCodes.NO_LEADER,
                            node
                                    + (refused ? " refused: " : ": ")
                                    + Objects.requireNonNull(failed.getCause()).getMessage());
                }
            }
            if (System.nanoTime() - deadline >= 0) {
                throw refusal;
            }
            Thread.sleep(RETRY_MS);
        }
    }

    /** A new group begins with the first ledger version, which its leader raises a moment later. */
    private static Members awaitLedgerVersion(GroupClient client) throws AskFailedException, InterruptedException {
        Members members = members(client, true);
        long deadline = System.nanoTime() + client.timeout().toNanos();
        while (members.supportNewerLedgerVersion() && System.nanoTime() - deadline < 0) {
            Thread.sleep(RETRY_MS);
            members = members(client, true);
        }
        return members;
    }

    private static Members members(GroupClient client, boolean changed)
            throws AskFailedException, InterruptedException {
        try {
            return GroupClient.askAfter(
                    changed ? "the nodes were told to found the group" : "",
                    () -> Members.ask(client, client.members(MemberRequest.list())));
        } catch (AskFailedException failed) {
            throw changed
                    ? failed
                    : new AskFailedException(
                            failed.exitCode(),
                            "the group exists already, and nothing was changed; 'nemcon status' says what to do about"
                                    + " this: " + failed.getMessage());
        }
    }

    private static boolean isRefusal(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof WireException known) {
                return known.status() == WireStatus.REFUSED || known.status() == WireStatus.UNKNOWN_METHOD;
            }
        }
        return false;
    }

    public ActionJson.MembersChanged json() {
        return new ActionJson.MembersChanged(
                ActionJson.Acceptance.of(false, changed ? "" : "the group exists already"), changed, members.json());
    }
}

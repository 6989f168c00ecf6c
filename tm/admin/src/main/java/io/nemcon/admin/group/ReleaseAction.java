package io.nemcon.admin.group;

import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockAnswer.Claimant;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.OperatorCommand;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The taking away of a lock from its holders.
 *
 * @param refusal why it was or would be refused; empty if it was or would be carried out
 * @param before the lock before that; null if nobody held it or waited for it
 */
public record ReleaseAction(
        boolean dryRun, String refusal, @Nullable LockInfo before) {

    /**
     * @param token {@link LockJson.Lock#releaseToken} as the operator has seen it. If it is 0, only a dry run is accepted,
     *     because a repeated request would take the lock from its next holder too
     */
    public static ReleaseAction run(GroupClient client, Operator operator, LockName lock, long token, boolean dryRun)
            throws AskFailedException, InterruptedException {
        LockInfo before = Lookups.findLock(client, lock);
        long current = before == null ? 0 : LockJson.releaseToken(before);
        if (before != null && current != 0 && token != current && (token != 0 || !dryRun)) {
            String held = "lock " + lock + " is held by "
                    + before.holders().stream().map(Claimant::name).collect(Collectors.joining(", "))
                    + " with the token " + current;
            return new ReleaseAction(
                    dryRun,
                    token == 0
                            ? held + ": pass that token, so that no later holder can lose the lock"
                            : "the holders have changed since you looked: now " + held,
                    before);
        }
        String refusal = client.refusalOf(
                operator.asks(new OperatorCommand.ReleaseLock(lock, current)),
                dryRun,
                "lock " + lock,
                "nemcon lock show " + lock);
        return new ReleaseAction(dryRun, refusal, before);
    }

    public ActionJson.Released json() {
        return new ActionJson.Released(
                ActionJson.Acceptance.of(dryRun, refusal), before == null ? null : LockJson.Lock.of(before));
    }
}

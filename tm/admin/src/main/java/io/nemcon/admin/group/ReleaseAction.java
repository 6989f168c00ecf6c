package io.nemcon.admin.group;

import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockAnswer.Claimant;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.OperatorCommand;
import org.jspecify.annotations.Nullable;

/**
 * The taking away of a lock from its holders.
 *
 * @param refusal why it was or would be refused; empty if it was or would be carried out
 * @param before the lock before that; null if nobody held it or waited for it
 */
public record ReleaseAction(
        boolean dryRun, String refusal, @Nullable LockInfo before) {

    public static ReleaseAction run(GroupClient client, Operator operator, LockName lock, boolean dryRun)
            throws AskFailedException, InterruptedException {
        LockInfo before = Lookups.findLock(client, lock);
        String refusal = client.refusalOf(
                operator.asks(new OperatorCommand.ReleaseLock(lock, highestToken(before))),
                dryRun,
                "lock " + lock,
                "nemcon lock show " + lock);
        return new ReleaseAction(dryRun, refusal, before);
    }

    /**
     * Returns the highest token of the present holders. Only they lose the lock: if the answer is lost and the command
     * is repeated, the next holder keeps it.
     */
    private static long highestToken(@Nullable LockInfo lock) {
        return lock == null
                ? 0
                : lock.holders().stream().mapToLong(Claimant::token).max().orElse(0);
    }

    public ActionJson.Released json() {
        return new ActionJson.Released(
                ActionJson.Acceptance.of(dryRun, refusal), before == null ? null : LockJson.Lock.of(before));
    }
}

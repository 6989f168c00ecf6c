package io.nemcon.admin.group;

import io.nemcon.server.members.MemberList;
import io.nemcon.server.members.MemberRequest;
import io.nemcon.wire.WireEndpoint;
import org.jspecify.annotations.Nullable;

/**
 * The transfer of leadership to another voter.
 *
 * @param begun whether another leader was wanted than there was
 * @param missed who should have taken over and did not; null if all went well
 */
public record LeaderAction(
        boolean dryRun,
        boolean begun,
        WireEndpoint before,
        WireEndpoint leader,
        @Nullable String missed) {

    /**
     * @param seen the leader as the operator has seen it; null is accepted only in a dry run, or with a new
     *     leader, because then a repetition changes nothing
     * @param wanted the new leader; null for any voter that answers
     */
    public static LeaderAction run(
            GroupClient client,
            Operator operator,
            @Nullable WireEndpoint seen,
            @Nullable WireEndpoint wanted,
            boolean dryRun)
            throws AskFailedException, InterruptedException {
        if (seen != null || (wanted == null && !dryRun)) {
            requireLeader(client.members(MemberRequest.list()).leader(), seen);
        }
        MemberList before = client.members(
                new MemberRequest(MemberRequest.Verb.TRANSFER, wanted, dryRun, operator.who(), operator.why()));
        if (dryRun || !before.changed()) {
            return new LeaderAction(dryRun, before.changed(), before.leader(), before.leader(), null);
        }
        // The leader answers nothing while it hands over, so the next answer tells who leads after that
        WireEndpoint leader = GroupClient.askAfter(
                before.leader() + " has begun the leadership transfer",
                () -> client.members(MemberRequest.list()).leader());
        boolean done = wanted == null ? !leader.equals(before.leader()) : leader.equals(wanted);
        String missed = wanted == null ? "the other voter" : wanted.toString();
        return new LeaderAction(false, true, before.leader(), leader, done ? null : missed);
    }

    private static void requireLeader(WireEndpoint now, @Nullable WireEndpoint seen) throws AskFailedException {
        if (!now.equals(seen)) {
            throw new AskFailedException(
                    ExitCodes.FAILED,
                    seen == null
                            ? "name the new leader, or the node that is to give up the leadership: give 'from' as "
                                    + now
                            : "the leader has changed since you looked: it is " + now + ", not " + seen);
        }
    }

    public ActionJson.LeaderChanged json() {
        return new ActionJson.LeaderChanged(
                dryRun, null, null, new ActionJson.Transfer(before.toString(), leader.toString(), begun));
    }
}

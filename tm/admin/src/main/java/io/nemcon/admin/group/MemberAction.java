package io.nemcon.admin.group;

import io.nemcon.server.members.MemberList;
import io.nemcon.server.members.MemberRequest;
import io.nemcon.server.members.MemberRequest.Verb;
import io.nemcon.wire.WireEndpoint;

/** A change of the group's members: a node is added, promoted or removed. It may be repeated without harm. */
public record MemberAction(Verb verb, WireEndpoint node, boolean dryRun, boolean changed, Members members) {

    public static MemberAction run(GroupClient client, Operator operator, Verb verb, WireEndpoint node, boolean dryRun)
            throws AskFailedException, InterruptedException {
        MemberList list = client.members(new MemberRequest(verb, node, dryRun, operator.who(), operator.why()));
        return new MemberAction(verb, node, dryRun, list.changed(), Members.ask(client, list));
    }

    /** Returns why nothing was changed, or would be. */
    public String already() {
        if (verb == Verb.REMOVE) {
            return node + " is not a member of this group: 'nemcon member list' shows the members";
        }
        boolean voter = members.list().members().stream()
                .anyMatch(member -> member.voter() && member.node().equals(node));
        if (!voter) {
            return node + " is an observer already";
        }
        return verb == Verb.PROMOTE
                ? node + " is a voter already"
                : node
                        + " is a voter already. If it lost its disk, run 'nemcon member replace': until then its vote"
                        + " does not count";
    }

    public ActionJson.MembersChanged json() {
        return new ActionJson.MembersChanged(
                ActionJson.Acceptance.of(dryRun, changed ? "" : already()), changed, members.json());
    }
}

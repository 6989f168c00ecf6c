package io.nemcon.server.members;

import io.nemcon.core.text.Plurals;
import io.nemcon.server.raft.RaftMembers.Member;
import io.nemcon.wire.WireEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Checks which changes are safe for a group with these members. Immutable. */
record MemberRules(List<Member> members, WireEndpoint leader) {

    Optional<Member> find(WireEndpoint node) {
        return members.stream().filter(member -> member.node().equals(node)).findFirst();
    }

    /** Returns why a node that knows the ledger only up to this version can't be added; empty if it can. */
    static String refusalOfVersion(WireEndpoint node, int knows, int inForce) {
        return knows >= inForce
                ? ""
                : node + " supports only ledger version " + knows + ", but the group uses version " + inForce
                        + ": upgrade it to the release that the other nodes run, then add it";
    }

    /** Returns why this member can't be removed; empty if it can. */
    String refusalOfRemoval(Member gone) {
        if (!gone.voter()) {
            return "";
        }
        List<Member> left = votersBut(gone.node());
        if (left.isEmpty()) {
            return gone.node() + " is the only voter: without it there is no group. Add and promote another one first";
        }
        return refusalOfVoters(left, "without " + gone.node());
    }

    /** Returns why this observer can't become a voter; empty if it can. */
    String refusalOfPromotion(WireEndpoint node) {
        Optional<Member> found = find(node);
        if (found.isEmpty()) {
            return node
                    + " is not a member of this group: add it with 'nemcon member add', and promote it when it has"
                    + " caught up";
        }
        Member voter = new Member(node, true, found.get().answers());
        if (!voter.answers()) {
            return node + " does not answer, so it can't be promoted: check that it runs";
        }
        List<Member> voters = new ArrayList<>(votersBut(node));
        voters.add(voter);
        return refusalOfVoters(voters, "with " + node);
    }

    /**
     * Returns why the only voter can't get a second one; empty if it can, or has one.
     *
     * @param leaderFoundsAlone whether the leader would found a group by itself if its folder were empty
     */
    String refusalOfGrowth(boolean leaderFoundsAlone) {
        return leaderFoundsAlone && votersBut(leader).isEmpty()
                ? leader
                        + " is configured as a group of its own, so it could found a second group beside this one after"
                        + " losing its disk: list all future voters in its group.nodes or set group.founding=manual"
                        + " there, restart it, and repeat the command"
                : "";
    }

    /** Returns why this node can't become the leader; empty if it can. */
    String refusalOfLeader(WireEndpoint node) {
        Optional<Member> found = find(node);
        if (found.isEmpty() || !found.get().voter()) {
            return node + " is not a voter, so it can't become the leader: the voters are " + names(votersBut(leader));
        }
        return found.get().answers() ? "" : node + " does not answer, so it can't become the leader";
    }

    /**
     * Whether only an answer is missing for a transfer of leadership.
     *
     * @param wanted the next leader; null for any other voter
     */
    boolean lacksAnswerOf(@Nullable WireEndpoint wanted) {
        List<Member> candidates = votersBut(leader).stream()
                .filter(voter -> wanted == null || voter.node().equals(wanted))
                .toList();
        return !candidates.isEmpty() && candidates.stream().noneMatch(Member::answers);
    }

    /** Returns another voter that could lead. */
    Optional<WireEndpoint> successor() {
        return votersBut(leader).stream()
                .filter(Member::answers)
                .map(Member::node)
                .findFirst();
    }

    private static String refusalOfVoters(List<Member> voters, String how) {
        long answer = voters.stream().filter(Member::answers).count();
        int majority = voters.size() / 2 + 1;
        if (answer >= majority) {
            return "";
        }
        List<Member> silent = voters.stream().filter(voter -> !voter.answers()).toList();
        return how + " the group would have " + Plurals.count(voters.size(), "voter") + ", of which "
                + Plurals.count(answer, "answers", "answer") + ", but a" + " quorum needs " + majority
                + ": nothing could be decided. First restart or remove " + names(silent);
    }

    private List<Member> votersBut(WireEndpoint node) {
        return members.stream()
                .filter(Member::voter)
                .filter(member -> !member.node().equals(node))
                .toList();
    }

    private static String names(List<Member> some) {
        return some.isEmpty()
                ? "none"
                : String.join(
                        ", ", some.stream().map(one -> one.node().toString()).toList());
    }
}

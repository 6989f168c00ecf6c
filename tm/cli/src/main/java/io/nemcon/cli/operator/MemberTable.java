package io.nemcon.cli.operator;

import io.nemcon.admin.group.Members;
import io.nemcon.node.NodeStatus;
import io.nemcon.server.raft.RaftMembers.Member;
import java.io.PrintWriter;

/** Prints the members of a group. */
final class MemberTable {

    private MemberTable() {}

    static void print(Members members, PrintWriter out) {
        Table table = new Table("KIND", "ROLE", "REACHABLE", "APPLIED", "BEHIND", "VERSION", "LEDGER", "NODE");
        for (Member member : members.list().members()) {
            NodeStatus status = members.statuses().get(member);
            Long behind = members.behind(status);
            table.row(
                    Members.kind(member),
                    status == null ? "no answer" : Text.lower(status.role()),
                    member.answers() ? "yes" : "no",
                    status == null ? "-" : String.valueOf(status.appliedIndex()),
                    behind == null ? "-" : behind.toString(),
                    status == null ? "-" : status.version(),
                    status == null ? "-" : String.valueOf(status.ledgerVersionKnown()),
                    member.node().toString());
        }
        table.print(out);
        long spare = members.spare();
        out.println(
                spare < 0
                        ? "Fewer than a majority of the voters answer: the group can't decide transactions."
                        : "Voters that can fail without losing the majority: " + spare);
        Integer inForce = members.ledgerVersion();
        if (inForce != null) {
            out.println("Ledger version in force (supported by all nodes): " + inForce
                    + (members.supportNewerLedgerVersion() ? ", until the leader has raised it" : ""));
        }
    }
}

package io.nemcon.cli.operator;

import io.nemcon.server.members.MemberRequest;
import picocli.CommandLine.Command;

/** {@code nemcon member promote}. */
@Command(
        name = "promote",
        description = "Makes an observer a voter, once it has caught up with the log.",
        exitCodeList = {
            "0:promoted, or it was a voter already",
            "1:refused: it is not a member, does not answer, the group would lose its majority, or its only voter"
                    + " lacks group.founding=manual",
            "2:wrong usage",
            "3:no leader answered; nothing was changed",
            "4:the leader's answer was lost, so it may have been promoted; check with 'nemcon member list'"
        })
final class MemberPromoteCommand extends MemberChange {

    MemberPromoteCommand() {
        super(MemberRequest.Verb.PROMOTE);
    }
}

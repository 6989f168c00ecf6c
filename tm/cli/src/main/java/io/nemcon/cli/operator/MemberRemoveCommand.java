package io.nemcon.cli.operator;

import io.nemcon.admin.group.ExitCodes;
import io.nemcon.server.members.MemberRequest;
import picocli.CommandLine.Command;

/** {@code nemcon member remove}. */
@Command(
        name = "remove",
        description = {
            "Removes a node from the running group. If it is the leader, another voter takes over first.",
            "Stop the node afterwards. Delete its data.folder before you add it again."
        },
        exitCodeList = {
            "0:removed",
            "1:refused: it is not a member, or the group would lose its majority",
            "2:wrong usage",
            "3:no leader answered; nothing was changed",
            "4:the leader's answer was lost, so it may have been removed; check with 'nemcon member list'"
        })
final class MemberRemoveCommand extends MemberChange {

    MemberRemoveCommand() {
        super(MemberRequest.Verb.REMOVE);
    }

    /** Failure: a wrong address must not look like success to a script that deletes a folder next. */
    @Override
    int codeOfAlready() {
        return ExitCodes.FAILED;
    }
}

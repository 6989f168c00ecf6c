package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Members;
import io.nemcon.server.members.MemberRequest;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

/** {@code nemcon member list}. */
@Command(
        name = "list",
        description = "Lists the group's members as the leader sees them: voters, then observers.",
        exitCodeList = {"0:done", "2:wrong usage", "3:no leader answered"})
final class MemberListCommand extends GroupTask {

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Members members = Members.ask(client, client.members(MemberRequest.list()));
        print(members::json, () -> MemberTable.print(members, out));
        return ExitCodes.DONE;
    }
}

package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.Members;
import io.nemcon.server.members.MemberRequest;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

/** {@code nemcon member list}. */
@Command(
        name = "list",
        mixinStandardHelpOptions = true,
        description = "Lists the group's members as the leader sees them: voters, then observers.",
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {"0:done", "2:wrong usage", "3:no leader answered"})
final class MemberListCommand extends GroupTask {

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Members members = Members.ask(client, client.members(MemberRequest.list()));
        if (isJson()) {
            out.println(JsonText.of(members.json()));
        } else {
            MemberTable.print(members, out);
        }
        return ExitCodes.DONE;
    }
}

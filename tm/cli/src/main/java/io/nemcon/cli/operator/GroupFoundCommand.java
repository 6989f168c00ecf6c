package io.nemcon.cli.operator;

import io.nemcon.admin.FoundAction;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;

/** {@code nemcon group found}. */
@Command(
        name = "found",
        description = {
            "Founds a new group whose nodes have group.founding=manual.",
            "Run it once, after the first start of all voters. It is refused if a voter does not answer, or if a node"
                    + " has the log of an existing group."
        },
        exitCodeList = {
            "0:founded, or the group existed already",
            "1:refused",
            "2:wrong usage",
            "3:no node answered, or the group exists and has no leader",
            "4:the nodes were told, but no leader has answered yet; check with 'nemcon status'"
        })
final class GroupFoundCommand extends GroupTask {

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        FoundAction founding = FoundAction.run(client);
        print(founding::json, () -> MemberTable.print(founding.members(), out));
        say(founding.changed() ? "the group is founded" : "the group exists already; nothing was changed");
        return ExitCodes.DONE;
    }
}

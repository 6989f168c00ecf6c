package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.LockJson;
import io.nemcon.admin.group.Page;
import io.nemcon.core.protocol.LockAnswer.Claimant;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code nemcon election list}. */
@Command(
        name = "list",
        description = "Lists elections by name, with leader, term and number of other candidates.",
        exitCodeList = {"0:done", "2:wrong usage", "3:no leader answered"})
final class ElectionListCommand extends GroupTask {

    private static final int LEADER_WIDTH = 24;

    @Mixin
    private Paging paging = new Paging();

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Page<LockInfo> page = Listings.elections(client, paging.after(), paging.limit());
        print(page, table(page.rows()), out);
        return ExitCodes.DONE;
    }

    private static Table table(List<LockInfo> rows) {
        long nowMs = System.currentTimeMillis();
        Table table = new Table("LEADER", "ADDRESS", "LEADING FOR", "TERM", "CANDIDATES", "ELECTION")
                .limit("LEADER", LEADER_WIDTH)
                .limit("ADDRESS", LEADER_WIDTH);
        for (LockInfo row : rows) {
            Claimant leader = LockJson.leader(row);
            table.row(
                    leader == null ? "none" : leader.name(),
                    leader == null || leader.note().isEmpty() ? "-" : leader.note(),
                    leader == null ? "-" : Text.age(nowMs - leader.ageMs(), nowMs),
                    leader == null ? "-" : String.valueOf(leader.token()),
                    String.valueOf(row.waiterCount()),
                    LockJson.election(row));
        }
        return table;
    }
}

package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.Page;
import io.nemcon.admin.group.TransactionJson;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.Query;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code nemcon tx list}. */
@Command(
        name = "list",
        description = {
            "Lists unfinished transactions, oldest first.",
            "COMMITTED and ABORTED: decided, and not yet finished in every database. PENDING: the agent of its last"
                    + " resource is being asked for the outcome. FORGOTTEN: the group no longer has the decision, so"
                    + " an operator has to decide ('nemcon tx resolve'). LEFT is the number of unfinished branches,"
                    + " out of all.",
            "Transactions that are still active are not listed: only their applications know them."
        },
        exitCodeList = {"0:done", "2:wrong usage", "3:no leader answered"},
        footer = {"", "Example:", "  nemcon tx list --nodes tm1:7650,tm2:7650,tm3:7650"})
final class TxListCommand extends LedgerTask {

    private static final int OWNER_WIDTH = 16;

    @Mixin
    private Paging paging = new Paging();

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Page<TransactionInfo> page =
                Listings.transactions(client, new Query.Search(paging.afterNumber(), paging.limit(), null, "", ""));
        print(page, table(page.rows()), out);
        if (!isJson() && page.json() instanceof TransactionJson.Transactions list && list.warning() != null) {
            say(list.warning());
        }
        return ExitCodes.DONE;
    }

    private static Table table(List<TransactionInfo> rows) {
        long nowMs = System.currentTimeMillis();
        Table table = new Table("TX", "OUTCOME", "AGE", "LEFT", "OWNER", "RESOURCES").limit("OWNER", OWNER_WIDTH);
        for (TransactionInfo info : rows) {
            table.row(
                    info.gtrid().toString(),
                    info.outcome().name(),
                    Text.age(info.sinceMs(), nowMs),
                    info.unfinished() + "/" + info.branches(),
                    owner(info),
                    info.resources().stream().map(ResourceName::value).collect(Collectors.joining(",")));
        }
        return table;
    }

    private static String owner(TransactionInfo info) {
        return info.owner().isEmpty() ? "-" : info.owner();
    }
}

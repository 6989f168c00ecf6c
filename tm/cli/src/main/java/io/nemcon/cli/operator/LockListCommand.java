package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Listings;
import io.nemcon.admin.group.Page;
import io.nemcon.core.protocol.LockAnswer.Claimant;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code nemcon lock list}. */
@Command(
        name = "list",
        description = "Lists locks that are held or waited for, by name.",
        exitCodeList = {"0:done", "2:wrong usage", "3:no leader answered"})
final class LockListCommand extends GroupTask {

    private static final int HOLDER_WIDTH = 24;

    @Mixin
    private Paging paging = new Paging();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only locks whose names begin with this text.")
    private String prefix = "";

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        Page<LockInfo> page = Listings.locks(client, prefix, paging.after(), paging.limit());
        print(page, table(page.rows()), out);
        return ExitCodes.DONE;
    }

    private static Table table(List<LockInfo> rows) {
        Table table = new Table("HOLDER", "STATE", "AGE", "HOLDERS", "WAITERS", "LOCK").limit("HOLDER", HOLDER_WIDTH);
        rows.forEach(row -> table.row(
                row.holders().isEmpty() ? "none" : row.holders().get(0).name(),
                row.holders().isEmpty() ? "-" : Text.lower(row.holders().get(0).state()),
                row.holders().isEmpty() ? "-" : age(row.holders().get(0)),
                String.valueOf(row.holderCount()),
                String.valueOf(row.waiterCount()),
                row.lock().value()));
        return table;
    }

    private static String age(Claimant holder) {
        long nowMs = System.currentTimeMillis();
        return Text.age(nowMs - holder.ageMs(), nowMs);
    }
}

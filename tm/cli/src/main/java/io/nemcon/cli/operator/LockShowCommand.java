package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.LockJson;
import io.nemcon.admin.group.Lookups;
import io.nemcon.core.id.LockName;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import java.io.IOException;
import java.io.PrintWriter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code nemcon lock show}. */
@Command(
        name = "show",
        description = "Shows a lock: its holders and waiters, with fencing tokens, ages and leases.",
        exitCodeList = {"0:done", "1:nobody holds the lock or waits for it", "2:wrong usage", "3:no leader answered"})
final class LockShowCommand extends GroupTask {

    @Parameters(paramLabel = "LOCK", description = "Name of the lock.")
    private String lock = "";

    @Override
    protected int run(GroupClient client, PrintWriter out)
            throws AskFailedException, IOException, InterruptedException {
        LockInfo found = Lookups.lock(client, new LockName(lock));
        if (isJson()) {
            printJson(LockJson.Lock.of(found));
        } else {
            print(found, new Details(out));
        }
        return ExitCodes.DONE;
    }

    private static void print(LockInfo lock, Details out) {
        out.line("name", lock.lock() + ", a " + LockText.kind(lock));
        lock.holders().forEach(holder -> out.line("holder", LockText.claimant(lock, holder)));
        if (lock.holders().isEmpty()) {
            out.line("holder", "none");
        } else if (lock.holderCount() > lock.holders().size()) {
            out.line("", "and " + (lock.holderCount() - lock.holders().size()) + " more");
        }
        lock.waiters().forEach(waiter -> out.line("waiter", LockText.claimant(lock, waiter)));
        if (lock.waiterCount() > lock.waiters().size()) {
            out.line("", "and " + (lock.waiterCount() - lock.waiters().size()) + " more");
        }
    }
}

package io.nemcon.cli.operator;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.core.text.Shell;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Base of the commands that ask the group, or work on an embedded ledger in its place. */
public abstract class LedgerTask extends GroupTask {

    /** A log is read completely when it is opened. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Option(
            names = "--ledger",
            paramLabel = "FOLDER",
            description = "Work on the embedded ledger in this folder instead of a group. Stop its application first.")
    private @Nullable Path ledger;

    @Override
    final GroupClient connect(GroupOptions options) throws AskFailedException {
        if (ledger == null) {
            return options.connect();
        }
        options.isJson(); // what can't be used is refused before anything is done
        return new GroupClient(ledger, options.timeout(TIMEOUT));
    }

    /** Returns what has to be added to a command of the advice; empty for a group. */
    final String target() {
        return ledger == null ? "" : " --ledger " + Shell.quote(ledger.toString());
    }
}

package io.nemcon.server.tree;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Stands in the log for a write that the leader has refused. The node of the client answers its requests in the order
 * of the log, so the write cannot simply be left out. It is replaced with checks of invalid paths, which change nothing
 * in any release. The first path is the reason. Older releases answer the client with BadArguments.
 */
public final class RefusedWrite {

    private static final String MARKER = "\0refused: ";

    private RefusedWrite() {}

    /** Returns the replacement. It has as many operations as the write, because a multi has a result for each. */
    public static TreeCommand.Write of(TreeCommand.Write write, String why) {
        List<Operation> checks = new ArrayList<>(
                Collections.nCopies(write.operations().size(), new Operation.Check("", Operation.ANY_VERSION)));
        checks.set(0, new Operation.Check(MARKER + why, Operation.ANY_VERSION));
        return new TreeCommand.Write(write.connection(), write.session(), List.of(), checks);
    }

    /** Returns why the leader has refused the write; empty if the command is not such a replacement. */
    public static String reasonOf(TreeCommand command) {
        return command instanceof TreeCommand.Write write
                        && write.caller().isEmpty() // a client always has the identity of its address
                        && !write.operations().isEmpty()
                        && write.operations().get(0) instanceof Operation.Check check
                        && check.path().startsWith(MARKER)
                ? check.path().substring(MARKER.length())
                : "";
    }

    /** Returns the outcome that the client is to get: QuotaExceeded for a replacement, and otherwise the given one. */
    public static Outcome forClient(TreeCommand command, Outcome outcome) {
        if (outcome.code() != Code.BAD_ARGUMENTS || reasonOf(command).isEmpty()) {
            return outcome;
        }
        List<Outcome.Result> results = new ArrayList<>(outcome.results());
        results.set(0, new Outcome.Result(Code.QUOTA_EXCEEDED, "", null));
        return new Outcome(Code.QUOTA_EXCEEDED, results, List.of());
    }
}

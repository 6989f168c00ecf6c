package io.nemcon.node;

import io.nemcon.core.id.LockName;
import io.nemcon.core.ledger.Effect;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.SessionCommand;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Decides which commands may wait to share an entry: the release of a lock that nobody waits for, an owner's report
 * that branches are finished, which frees locks too, and a claim on a lock that others wait for already. To apply them
 * soon would help nobody, and whatever changes that is a command too, which takes them along. So a thread that takes
 * one lock after the other costs the group one entry a lock, and one that gets in line again costs it none. Written
 * on the apply thread, read by any.
 */
final class DeferrableCommands {

    /** The answer for all other commands, which may not wait. */
    static final BooleanSupplier NONE = () -> false;

    private final Set<LockName> wanted = ConcurrentHashMap.newKeySet();

    void applied(Effect.LockWanted change) {
        if (change.wanted()) {
            wanted.add(change.lock());
        } else {
            wanted.remove(change.lock());
        }
    }

    void restored(Collection<LockName> wantedLocks) {
        wanted.clear();
        wanted.addAll(wantedLocks);
    }

    /** Whether the command may wait. Each call decides by the newest entry. */
    BooleanSupplier of(Command command) {
        if (!(command instanceof Command.FromSession sent)) {
            return NONE;
        }
        SessionCommand body = sent.body();
        if (body instanceof LockCommand.Release
                || body instanceof DeciderCommand.Committed
                || body instanceof SessionCommand.Finished finished && isFromOwner(sent, finished)) {
            return wanted::isEmpty; // only the apply thread knows which locks these free
        } else if (body instanceof LockCommand.Acquire acquire && acquire.waits()) {
            return () -> acquire.wants().stream().anyMatch(want -> wanted.contains(want.lock()));
        }
        return NONE;
    }

    /** Agents report what others' transactions left, and wait for the answer before they go on. */
    private static boolean isFromOwner(Command.FromSession sent, SessionCommand.Finished report) {
        return report.branches().stream()
                .allMatch(branch ->
                        branch.branch().gtrid().session().equals(sent.header().session()));
    }
}

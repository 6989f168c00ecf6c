package io.nemcon.node.recent;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;

/**
 * The newest entries with commands about transactions. Only a question has them decoded and looked through: as objects
 * they would outlive several garbage collections, and make each of them longer.
 */
final class RecentCommands {

    /**
     * An entry with the results of its commands.
     *
     * @param events about how many events it has, or would have by its size
     */
    private record Past(long atMs, ByteBuffer entry, List<Result> results, int events) {}

    /** Locks that a decision names take as much memory as an event when they are decoded, so many together. */
    private static final int TOKENS_PER_EVENT = 8;

    /** So many bytes count as an event, whatever they say. That limits the memory. */
    private static final int BYTES_PER_EVENT = 64;

    private final int eventsMax;
    private final Deque<Past> newest = new ArrayDeque<>();
    private int events;

    RecentCommands(int eventsMax) {
        this.eventsMax = eventsMax;
    }

    /** @param bytes the entry as the log has it; kept without a copy */
    void applied(long timeMs, Entry entry, byte[] bytes, List<Result> results) {
        if (eventsMax == 0) {
            return;
        }
        int told = 0;
        for (Command command : entry.commands()) {
            told += eventsIn(command);
        }
        if (told == 0) {
            return;
        }
        int more = Math.max(told, bytes.length / BYTES_PER_EVENT);
        newest.addLast(new Past(timeMs, ByteBuffer.wrap(bytes), results, more));
        events += more;
        while (events > eventsMax) {
            events -= newest.removeFirst().events();
        }
    }

    private static int eventsIn(Command command) {
        if (command instanceof Command.EndSession) {
            return 1;
        }
        return command instanceof Command.FromSession request ? eventsIn(request.body()) : 0;
    }

    private static int eventsIn(SessionCommand request) {
        return switch (request) {
            case SessionCommand.Decide decide ->
                1 + decide.branches().size() + decide.tokens().size() / TOKENS_PER_EVENT;
            case SessionCommand.Finished finished -> finished.branches().size();
            case SessionCommand.Join _ -> 1;
            case LockCommand.Announce announce ->
                1 + announce.branches().size() + announce.tokens().size() / TOKENS_PER_EVENT;
            case DeciderCommand.Settle settle -> settle.gtrids().size();
            case DeciderCommand.Settled settled ->
                settled.committed().size() + settled.not().size();
            case DeciderCommand.Committed committed -> committed.transactions().size();
            default -> 0;
        };
    }

    List<TransactionEvent> eventsOf(Gtrid gtrid, Function<SessionId, String> names) {
        TransactionStory story = new TransactionStory(gtrid, names);
        for (Past past : newest) {
            List<Command> commands = EntryCodec.decode(past.entry().array()).commands();
            for (int i = 0; i < commands.size(); i++) {
                story.tell(past.atMs(), commands.get(i), past.results().get(i));
            }
        }
        return story.events();
    }
}

package io.nemcon.node;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.host.Host;
import io.nemcon.node.host.NeededTimer;
import io.nemcon.node.log.ReplicatedLog.ProposeCallback;
import io.nemcon.node.log.ReplicatedLog.ProposeFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Batches commands into log entries. The command of a single caller is sent at once; those of many share entries
 * ({@link GroupCommit}). Commands that may wait ({@link DeferrableCommands}) go along with others. Thread-safe.
 *
 * <p>Futures complete on the log's apply thread or, where many share an entry and the next one waits, on
 * {@link Answers}' thread; those of refused commands on the caller's. Futures of {@link #proposeOwn} always complete on
 * the apply thread.
 */
final class Proposals {

    /** Largest command. The largest in use, a full report of finished branches, is well below. */
    private static final int COMMAND_BYTES_MAX = 256 * 1024;

    /** Largest sum of the commands in one entry, far below what any log takes. */
    private static final int ENTRY_BYTES_MAX = 512 * 1024;

    /** Number of commands that are worth an entry, though each of them may wait. */
    private static final int COMMANDS_MANY = 8;

    /** Time that a command may wait for another one to take it along: this long at least, and at most twice that. */
    private static final long TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** @param patient whether the command may still wait, see {@link DeferrableCommands} */
    private record Waiting(
            LoggedCommand command, long term, CompletableFuture<Result> result, boolean own, BooleanSupplier patient) {

        boolean isAwaited() {
            return !patient.getAsBoolean();
        }
    }

    private final Host host;
    private final EntryTime time;
    private final LedgerNodeConfig config;
    private final GuardedLog log;
    private final Answers answers;
    private final Host.Timer timer;

    private final Queue<Waiting> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waitingCount = new AtomicInteger();
    private final AtomicInteger inFlight = new AtomicInteger();

    /** Commands in the entries under way that callers wait for. */
    private final AtomicInteger awaitedInFlight = new AtomicInteger();

    /** Entries that the log has and has not answered, in order. */
    private final Queue<Sent> underWay = new ConcurrentLinkedQueue<>();

    /** Used by the thread that is sending. */
    private final GroupCommit groupCommit;

    /** Whether the timer is set for the end of a gathering. */
    private volatile boolean timed;

    private final NeededTimer timeoutEnds;

    /** The first waiting command at the last look of {@link #press}. Timer's thread only. */
    private @Nullable CompletableFuture<Result> seenWaiting;

    /** Whether a command has waited for as long as it may. */
    private volatile boolean pressed;

    private volatile boolean closed;

    /** Above zero while a thread is sending. Other threads only count it up, and that thread looks again. */
    private final AtomicInteger sending = new AtomicInteger();

    Proposals(Host host, EntryTime time, LedgerNodeConfig config, GuardedLog log, Answers answers, Host.Timer timer) {
        this.host = host;
        this.time = time;
        this.config = config;
        this.log = log;
        this.answers = answers;
        this.timer = timer;
        this.groupCommit =
                new GroupCommit(config.commandsEnough(), config.entriesApart().toNanos(), host.nanoTime());
        this.timeoutEnds = new NeededTimer(timer, TIMEOUT_NS, () -> !waiting.isEmpty(), this::press);
    }

    /**
     * Proposes a client's command.
     *
     * @param patient whether the command may wait for another one to share an entry with, see {@link
     *     DeferrableCommands}
     */
    CompletableFuture<Result> propose(LoggedCommand command, long term, BooleanSupplier patient) {
        CompletableFuture<Result> result = propose(command, term, false, patient);
        if (patient != DeferrableCommands.NONE && !waiting.isEmpty()) {
            timeoutEnds.wake();
        }
        return result;
    }

    /** Proposes a command of this node, which continues on the apply thread when it is done. */
    CompletableFuture<Result> proposeOwn(LoggedCommand command, long term) {
        return propose(command, term, true, DeferrableCommands.NONE);
    }

    private CompletableFuture<Result> propose(LoggedCommand command, long term, boolean own, BooleanSupplier patient) {
        CompletableFuture<Result> result = new CompletableFuture<>();
        // The node's own commands have limits of their own, and one foreign registration may be larger than this.
        if (!own && command.bytes().length > COMMAND_BYTES_MAX) {
            result.completeExceptionally(new GroupException(
                    GroupException.Knowledge.REFUSED,
                    "a command of " + command.bytes().length + " bytes is over the limit commandBytesMax of "
                            + COMMAND_BYTES_MAX));
            return result;
        }
        if (waitingCount.incrementAndGet() > config.commandsWaitingMax()) {
            waitingCount.decrementAndGet();
            result.completeExceptionally(new GroupException(
                    GroupException.Knowledge.NOT_DONE,
                    "limit commandsWaitingMax of " + config.commandsWaitingMax() + " reached: commands arrive"
                            + " faster than the log can commit them"));
            return result;
        }
        waiting.add(new Waiting(command, term, result, own, patient));
        send();
        return result;
    }

    private void send() {
        if (sending.getAndIncrement() != 0) {
            return;
        }
        int wishes = 1;
        do {
            while (!havePatience() && mayGo()) {
                sendOneEntry();
            }
            wishes = sending.addAndGet(-wishes);
        } while (wishes != 0);
    }

    /** Whether all waiting commands, if any, may wait longer. Many of them are worth an entry. */
    private boolean havePatience() {
        if (closed || pressed || waitingCount.get() >= COMMANDS_MANY) {
            return waiting.isEmpty();
        }
        for (Waiting one : waiting) {
            if (one.isAwaited()) {
                return false;
            }
        }
        return true;
    }

    private void press() {
        Waiting first = waiting.peek();
        if (first != null && first.result() == seenWaiting) {
            pressed = true;
            send();
        }
        seenWaiting = first == null ? null : first.result();
    }

    /**
     * Whether the next entry may be sent now. If not, the next command, the end of an entry under way or the timer
     * checks again.
     */
    private boolean mayGo() {
        if (inFlight.get() >= config.entriesInFlightMax()) {
            return false;
        }
        if (closed || pressed) {
            return true;
        }
        long delayNs = groupCommit.delayNs(awaited(), awaitedInFlight.get(), host.nanoTime());
        return delayNs == 0 || !sendLater(delayNs);
    }

    /**
     * Returns how many of the waiting commands have no patience, as far as that matters. A report that is taken for a
     * caller sends the entry off without the last of them, who then needs one of its own.
     */
    private int awaited() {
        int all = waitingCount.get();
        if (all >= 2 * config.commandsEnough()) {
            return all;
        }
        int count = 0;
        for (Waiting one : waiting) {
            count += one.isAwaited() ? 1 : 0;
        }
        return count;
    }

    /** Returns false if the timer is closed. One that is set for an earlier gathering looks again when it is due. */
    private boolean sendLater(long delayNs) {
        if (timed) {
            return true;
        }
        timed = true;
        return timer.schedule(
                () -> {
                    timed = false;
                    send();
                },
                delayNs);
    }

    private void sendOneEntry() {
        pressed = false;
        List<Waiting> batch = new ArrayList<>();
        List<byte[]> encoded = new ArrayList<>();
        List<Command> commands = new ArrayList<>();
        Waiting next = waiting.peek();
        long term = next == null ? 0 : next.term();
        int bytes = 0;
        int awaited = 0;
        while (next != null
                && next.term() == term
                && batch.size() < config.commandsPerEntryMax()
                && (bytes == 0 || bytes + next.command().bytes().length <= ENTRY_BYTES_MAX)) {
            waiting.poll();
            batch.add(next);
            encoded.add(next.command().bytes());
            commands.add(next.command().command());
            bytes += next.command().bytes().length;
            awaited += next.isAwaited() ? 1 : 0;
            next = waiting.peek();
        }
        if (batch.isEmpty()) {
            return;
        }
        waitingCount.addAndGet(-batch.size());
        inFlight.incrementAndGet();
        awaitedInFlight.addAndGet(awaited);
        long nowNs = host.nanoTime();
        groupCommit.sent(nowNs);
        long nowMs = time.millis();
        byte[] entry = EntryCodec.encode(nowMs, encoded);
        Sent sent = new Sent(batch, entry, new Entry(nowMs, commands), awaited, nowNs);
        underWay.add(sent);
        log.propose(entry, term, sent);
    }

    /**
     * Decodes a committed entry. Where the log returns the very array that it was given, the commands that were decoded
     * before proposing are used again.
     *
     * @throws io.nemcon.core.codec.MalformedBytesException if it can't be read
     */
    Entry read(byte[] entry) {
        Sent first = underWay.peek();
        return first != null && first.bytes == entry ? first.entry : EntryCodec.decode(entry);
    }

    /** Sends the commands that still wait for others. The log is closed by now, and answers them. */
    void close() {
        closed = true;
        send();
    }

    /** A commit under locks, and any abort, may change the holder of a lock and so the leader of an election. */
    private static boolean concernsOnlyItsTransaction(Command command) {
        return command instanceof Command.FromSession request
                && (request.body() instanceof SessionCommand.Join
                        || (request.body() instanceof SessionCommand.Decide decide
                                && decide.decision() == Decision.COMMIT
                                && decide.tokens().isEmpty()));
    }

    private final class Sent implements ProposeCallback {

        private final List<Waiting> batch;
        private final byte[] bytes;
        private final Entry entry;
        private final int awaited;
        private final long sentNs;

        Sent(List<Waiting> batch, byte[] bytes, Entry entry, int awaited, long sentNs) {
            this.batch = batch;
            this.bytes = bytes;
            this.entry = entry;
            this.awaited = awaited;
            this.sentNs = sentNs;
        }

        private void ended() {
            underWay.remove(this);
            awaitedInFlight.addAndGet(-awaited);
            inFlight.decrementAndGet();
            send();
        }

        @Override
        public void committed(long index, List<Result> results) {
            groupCommit.took(host.nanoTime() - sentNs);
            ended();
            List<Waiting> others = new ArrayList<>(batch.size());
            List<Result> theirs = new ArrayList<>(batch.size());
            for (int i = 0; i < batch.size(); i++) {
                if (batch.get(i).own()) {
                    batch.get(i).result().complete(results.get(i));
                } else {
                    others.add(batch.get(i));
                    theirs.add(results.get(i));
                }
            }
            answers.give(others.size(), awaitedInFlight.get() > 0, () -> {
                for (int i = 0; i < others.size(); i++) {
                    others.get(i).result().complete(theirs.get(i));
                }
            });
        }

        @Override
        public boolean mayBeWatched() {
            return !entry.commands().stream().allMatch(Proposals::concernsOnlyItsTransaction);
        }

        @Override
        public void failed(ProposeFailure failure, String why) {
            ended();
            switch (failure) {
                case NOT_LEADER -> {
                    NotLeaderException cause =
                            new NotLeaderException(log.state().leader());
                    batch.forEach(one -> one.result().completeExceptionally(cause));
                }
                case BUSY -> failAll(GroupException.Knowledge.NOT_DONE, why);
                case UNKNOWN -> failAll(GroupException.Knowledge.UNKNOWN, why);
            }
        }

        private void failAll(GroupException.Knowledge knowledge, String why) {
            GroupException cause = new GroupException(knowledge, why);
            batch.forEach(one -> one.result().completeExceptionally(cause));
        }
    }
}

package io.nemcon.client.session;

import io.nemcon.client.session.SessionDeciders.Registration;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One transaction's place in the session that it began under, and stays under. Gives the transaction its gtrid. It has
 * to be closed when nothing of the transaction is undecided or unanswered any more. Thread-safe.
 */
public final class TransactionSlot extends NumberWindow.Slot {

    /** Interval at which the timeout is told again while the slot is open. */
    private static final long AGAIN_NANOS = 1_000_000_000L;

    private final Sessions sessions;
    private final ClientSession session;
    private volatile @Nullable Gtrid gtrid;
    private volatile @Nullable Runnable onTimeout;
    private volatile @Nullable Object attachment;

    /** The database that the group has confirmed for this very transaction, which began before the group knew it. */
    private volatile @Nullable Registration confirmed;

    /** The database that is to decide the transaction. */
    private volatile @Nullable Registration chosen;

    /** Guarded by the window's lock once the slot is open. */
    private long alarmNanos;

    TransactionSlot(Sessions sessions, ClientSession session, long deadlineNanos) {
        this.sessions = sessions;
        this.session = session;
        this.alarmNanos = deadlineNanos;
    }

    /** Returns the transaction's id. */
    public Gtrid gtrid() {
        Gtrid known = gtrid;
        if (known == null) {
            known = session.gtrid(number());
            gtrid = known;
        }
        return known;
    }

    /** Returns the key with which other sessions may join the transaction. */
    public long joinKey() {
        return session.secret().keyOf(gtrid());
    }

    /** Whether this resource may decide the transaction: the group knows that agents have to ask there. */
    public boolean isDecidedIn(ResourceName resource) {
        return session.deciders().covers(resource, number(), confirmed);
    }

    /** Whether this database, which can prepare, may decide transactions of the session. */
    public boolean allowsDecider(ResourceName resource) {
        return sessions.deciders().allows(session, resource);
    }

    /**
     * Lets no other databases than these decide transactions of the session, except those that can't prepare. Waits for
     * the group until this time, by the host's clock, if others have decided before.
     */
    public void allowOnlyDeciders(List<ResourceName> resources, long untilNanos) {
        sessions.deciders().allowOnly(session, resources, untilNanos);
    }

    /**
     * Chooses the resource that decides the transaction, and keeps it registered until the slot is closed. If the group
     * does not know it yet, waits for its answer until this time, by the host's clock.
     *
     * @param optional whether the database can prepare
     * @return why the resource may not decide; empty if it may
     */
    public Optional<String> registerLastResource(ResourceName resource, boolean optional, long untilNanos) {
        Registration registration = session.deciders().use(resource, number(), confirmed);
        if (registration == null) {
            String refusal = sessions.deciders()
                    .register(session, number(), resource, optional, known -> confirmed = known, untilNanos);
            if (!refusal.isEmpty()) {
                return Optional.of(refusal);
            }
            registration = session.deciders().use(resource, number(), confirmed);
        }
        chosen = registration;
        return registration == null
                ? Optional.of("this client has stopped using this database as a last resource")
                : Optional.empty();
    }

    /**
     * Keeps the resource registered for a decision that is about to be sent there. Returns what has to be run once that
     * decision is rolled back, or the group knows of it; null if the resource was withdrawn and must not decide.
     */
    public @Nullable Runnable beginDecision(ResourceName resource) {
        Registration registration = session.deciders().use(resource, number(), confirmed);
        return registration == null ? null : () -> sessions.deciders().release(session, registration);
    }

    /**
     * Tells the group who could have decided the transaction, after it has answered this DECIDE with ABORTED. Does
     * nothing if no branch waits for that.
     */
    public void askOnly(SessionCommand.Decide abort, DeciderTag decider) {
        abort.branches().stream()
                .filter(branch -> branch.id(gtrid()).mayBeDecidedElsewhere()
                        && session.deciders().any())
                .findFirst()
                .ifPresent(branch -> sessions.deciders().askOnly(session, gtrid(), branch.resource(), decider));
    }

    /**
     * Whether the group keeps the transaction's own locks until it knows what became of the transaction, so that a
     * database may decide it. If not, the group is asked to do that for later ones.
     *
     * @param resources of all its branches
     */
    public boolean keepsLocks(List<ResourceName> resources) {
        return !session.ended() && sessions.deciders().keepsLocks(session, number(), resources);
    }

    /**
     * Has the group keep the locks of a transaction that began too early for {@link #keepsLocks}, and waits for that.
     *
     * @return why they are not kept, if they are not
     */
    public Optional<String> keepLocksNow(List<ResourceName> resources, List<LockClaim> claims, long untilNanos) {
        return new LateLockKeeping(sessions, session, untilNanos).keep(resources, claims);
    }

    /** Whether the group may keep locks of the session's transactions until the deciding databases have answered. */
    public boolean mayKeepLocks() {
        return !session.locksKept().isEmpty();
    }

    /** Asks the group what became of the transaction; null if it does not answer in time. */
    public @Nullable Outcome outcome(long timeoutNanos) {
        return sessions.deciders().outcome(gtrid(), timeoutNanos);
    }

    /**
     * Claims locks for the transaction. They become free when it is aborted, or when each branch of its commit is
     * finished.
     */
    public LockClaim claim(LockCommand.Acquire acquire) throws SessionException {
        return sessions.claims().claim(session, acquire);
    }

    /**
     * Has the group keep the transaction's locks for branches whose work others see before the decision. Repeated until
     * the group has answered, or until the future is cancelled. Completes on a thread that must not block.
     */
    public CompletableFuture<Result> announce(LockCommand.Announce command) {
        return AnnounceUntilAnswered.start(sessions, session, command);
    }

    /**
     * Sets the listener for the timeout. It is called again every second until the slot is closed, and must not block.
     */
    public void onTimeout(Runnable listener) {
        onTimeout = listener;
    }

    /**
     * Has the group decide the transaction, and repeats that until the outcome is known: {@link Result.Decided}, or
     * {@link Result.Refused} for a commit that exceeds a limit. Fails only if the client is closed before. Completes on
     * a thread that must not block.
     */
    public CompletableFuture<Result> decide(SessionCommand.Decide command) {
        return send(new DecideUntilKnown(sessions, session, command, null, 0));
    }

    /**
     * Like {@link #decide}, on a thread that is going to wait for the answer: an embedded ledger may decide there, and
     * keep the thread for as long as its disk takes.
     */
    public CompletableFuture<Result> decideAwaited(SessionCommand.Decide command) {
        return sessions.group().awaited(() -> decide(command));
    }

    /**
     * Like {@link #decide}, for a commit of a transaction that other sessions may have joined. The leader first asks
     * them for their votes, until this time by the host's clock.
     *
     * @param startIndex the one that the transaction's calls have carried; 0 if they had none
     */
    public CompletableFuture<Result> decideWithJoined(
            SessionCommand.Decide command, long votesUntilNanos, long startIndex) {
        return send(new DecideUntilKnown(sessions, session, command, votesUntilNanos, startIndex));
    }

    private static CompletableFuture<Result> send(DecideUntilKnown decide) {
        decide.send();
        return decide.outcome();
    }

    /**
     * The application has been told the end, and may begin its next transaction before the slot is closed: from now on
     * it does not count towards the limit.
     */
    public void makeRoom() {
        session.sequences().makeRoom(this);
    }

    /**
     * Closes the slot: nothing of the transaction is undecided or unanswered, and no DECIDE will be sent for it.
     * Idempotent.
     */
    public void close() {
        if (session.sequences().close(this)) {
            Registration used = chosen;
            if (used != null) {
                sessions.deciders().release(session, used);
            }
            sessions.slotClosed(session);
        }
    }

    /** Whether the timeout has to be told now; if so, sets the next time. Called under the window's lock. */
    boolean takeAlarm(long nowNanos) {
        if (nowNanos - alarmNanos < 0) {
            return false;
        }
        alarmNanos = nowNanos + AGAIN_NANOS;
        return true;
    }

    /** Keeps an object for {@link Sessions#forEachAttached}. */
    public void attach(Object value) {
        attachment = value;
    }

    @Nullable
    Object attachment() {
        return attachment;
    }

    void alarm() {
        Runnable listener = onTimeout;
        if (listener != null) {
            listener.run();
        }
    }
}

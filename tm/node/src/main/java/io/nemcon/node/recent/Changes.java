package io.nemcon.node.recent;

import io.nemcon.core.ledger.Effect;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.SessionCommand;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Counts the changes of each kind of thing that people look at, so that a page knows what to ask for again. Written by
 * the apply thread, read by any.
 */
public final class Changes {

    /** Kinds of things. */
    public enum Topic {
        TRANSACTIONS,
        INCIDENTS,
        LOCKS,
        SERVICES,
        RESOURCES,
        MEMBERS,
        AUDIT
    }

    private static final int NOTHING = 0;
    private static final int EVERYTHING = (1 << Topic.values().length) - 1;

    private final AtomicLongArray counts = new AtomicLongArray(Topic.values().length);
    private final DecisionCounts decisions = new DecisionCounts();
    private final AtomicLong transactions = new AtomicLong();
    private volatile long index;

    Changes() {}

    /** Returns the newest entry that the counts are of. */
    public long index() {
        return index;
    }

    /** Returns how often things of this kind have changed since the node was started. */
    public long count(Topic topic) {
        return counts.get(topic.ordinal());
    }

    /** Returns how many transactions were committed and rolled back lately. */
    public DecisionCounts decisions() {
        return decisions;
    }

    void applied(long newest, Entry entry, List<Effect> effects) {
        int changed = NOTHING;
        for (Command command : entry.commands()) {
            changed |= changedBy(command);
            if (command instanceof Command.FromSession request) {
                countTransactions(request.body());
            }
        }
        for (Effect effect : effects) {
            changed |= changedBy(effect);
        }
        note(newest, changed);
    }

    private void countTransactions(SessionCommand request) {
        if (request instanceof SessionCommand.Decide) {
            transactions.incrementAndGet();
        } else if (request instanceof DeciderCommand.Committed report) {
            transactions.addAndGet(report.transactions().size());
        }
    }

    /** Returns how many transactions were decided, or reported as committed by a database, since the node's start. */
    public long transactions() {
        return transactions.get();
    }

    void all(long newest) {
        note(newest, EVERYTHING);
    }

    void members() {
        note(index, of(Topic.MEMBERS));
    }

    private void note(long newest, int changed) {
        index = newest;
        for (int topic = 0; changed >> topic != 0; topic++) {
            if ((changed >> topic & 1) != 0) {
                counts.lazySet(topic, counts.get(topic) + 1);
            }
        }
    }

    private static int changedBy(Command command) {
        return switch (command) {
            case Command.FromSession request -> changedBy(request.body());
            case Command.EndSession _ -> of(Topic.TRANSACTIONS, Topic.LOCKS, Topic.RESOURCES);
            case Command.FromOperator _ -> EVERYTHING;
            case Command.EndLockDelays _ -> of(Topic.LOCKS);
            case Command.LeaderStarted _ -> of(Topic.MEMBERS, Topic.LOCKS); // it ends the minimum times that are over
            case Command.RaiseVersion _ -> of(Topic.MEMBERS);
            default -> NOTHING;
        };
    }

    private static int changedBy(SessionCommand request) {
        return switch (request) {
            // most of them renew something; effects tell of changed instances
            case RegistryCommand _,
                    SessionCommand.DescribeService _,
                    DeciderCommand.DecidesIn _,
                    DeciderCommand.Admitted _,
                    DeciderCommand.Unreported _,
                    DeciderCommand.Counted _,
                    DeciderCommand.Reached _ -> NOTHING;
            case LockCommand.Announce _ -> of(Topic.TRANSACTIONS);
            case LockCommand _ -> of(Topic.LOCKS);
            case SessionCommand.RegisterAgent _,
                    SessionCommand.UnregisterAgent _,
                    SessionCommand.Scanned _,
                    SessionCommand.Recognize _ -> of(Topic.RESOURCES);
            case SessionCommand.OpenIncident _ -> of(Topic.INCIDENTS);
            default -> of(Topic.TRANSACTIONS);
        };
    }

    private static int changedBy(Effect effect) {
        if (effect instanceof Effect.Changed changed) {
            return of(changed.change() instanceof Change.LeaderChanged ? Topic.LOCKS : Topic.SERVICES);
        }
        return effect instanceof Effect.IncidentOpened || effect instanceof Effect.IncidentClosed
                ? of(Topic.INCIDENTS)
                : NOTHING;
    }

    private static int of(Topic... topics) {
        int mask = NOTHING;
        for (Topic topic : topics) {
            mask |= 1 << topic.ordinal();
        }
        return mask;
    }
}

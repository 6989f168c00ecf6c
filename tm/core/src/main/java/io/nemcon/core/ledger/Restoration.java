package io.nemcon.core.ledger;

import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command.UpdateForeign.Source;
import io.nemcon.core.protocol.EndReason;

/**
 * Makes the ledger of a group that is formed anew from a backup.
 *
 * <p>What the group did after the backup is not known, so nothing is concluded from what the backup lacks. For a
 * session that was alive in it, only transactions that it shows as decided have an outcome; the others are FORGOTTEN,
 * and a person decides. A session that had ended decided nothing more. Decided branches are carried out as ever.
 *
 * <p>Locks are kept only for decided transactions that are not finished. Fencing tokens that were given out after the
 * backup are lower than any to come ({@link LockTable#skipTokensUntil}), and no session id is used again ({@link
 * IndexRanges}).
 *
 * <p>Instances that were mirrored from the tree are dropped, because the backup may lack it. The leader adds those that
 * still exist. Other foreign instances stay until their leases end, because some clients never register again.
 */
public final class Restoration {

    private Restoration() {}

    /**
     * Turns the backup's ledger into the new one; the backup must not be used any more. The next entry is of term 1, as
     * in any new log.
     *
     * @throws IllegalArgumentException if the backup is older than the group, or no ids are left after it
     */
    public static Ledger of(Ledger backup) {
        if (backup.group == null) {
            throw new IllegalArgumentException("the backup is empty: it was taken before the group was formed");
        }
        backup.index = backup.ranges.beginIncarnation(backup.index);
        backup.incarnation++;
        backup.term = 0;
        backup.notedIndex = 0;
        backup.notedHash = 0;
        for (Session session : backup.sessions.alive()) {
            backup.sessions.cutOff(session, backup.timeMs, backup.index);
            backup.resources.removeAgent(session.id);
            backup.joins
                    .removeBelow(session.id, Long.MAX_VALUE)
                    .forEach(joined -> backup.locks.retired(joined.gtrid(), backup.newId(), backup.timeMs));
            backup.announcements
                    .removeBelow(session.id, Long.MAX_VALUE)
                    .forEach(announced -> backup.locks.retired(announced.gtrid(), backup.newId(), backup.timeMs));
            backup.locks.sessionEnded(session.id, EndReason.GROUP_RESTORED, backup.newId(), backup.timeMs);
            new Expiry(backup).sessionEnded(session, EndReason.GROUP_RESTORED);
        }
        // Their rows may have been deleted since the backup.
        backup.resources.all().forEach(resource -> resource.counters.forgetSteps());
        new ForeignInstances(backup).removeAll(Source.ZOOKEEPER);
        return backup;
    }

    /** Returns the incarnation in which this session was opened. */
    static int incarnationOf(SessionId session, Ledger ledger) {
        return ledger.incarnation - ledger.ranges.incarnationsSince(session, ledger.index);
    }

    /** Whether the session was alive in the backup, so that the outcomes of its undecided transactions are unknown. */
    static boolean isCutOff(Session session) {
        return session.endReason == EndReason.GROUP_RESTORED;
    }
}

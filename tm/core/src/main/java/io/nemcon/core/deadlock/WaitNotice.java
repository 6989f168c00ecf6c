package io.nemcon.core.deadlock;

import io.nemcon.core.id.Gtrid;
import java.util.List;

/**
 * The leader's answer to a {@link WaitReport}. Sent unasked, it also asks for a report at once.
 *
 * @param round rises with each cycle that the leader suspects, and with each new leader
 * @param wanted transactions that have to be reported even if they do not wait in this process
 * @param victims transactions that have to be rolled back
 * @param inCycle whether a transaction of this process is in a cycle that the leader has just found
 */
public record WaitNotice(long round, List<Gtrid> wanted, List<Victim> victims, boolean inCycle) {

    public static final WaitNotice NONE = new WaitNotice(0, List.of(), List.of(), false);

    public WaitNotice {
        wanted = List.copyOf(wanted);
        victims = List.copyOf(victims);
    }

    /** @param why describes the cycle, to follow a colon */
    public record Victim(Gtrid gtrid, String why) {}
}

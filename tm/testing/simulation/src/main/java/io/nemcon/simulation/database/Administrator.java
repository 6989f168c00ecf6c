package io.nemcon.simulation.database;

import io.nemcon.simulation.database.DatabaseTap.Hand;
import io.nemcon.simulation.machine.Machine;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** A person at a database's console, who ends prepared branches by hand without asking the group. */
public final class Administrator {

    private static final long HESITATES_NS = 3_000_000;

    private final SimDatabase database;
    private final SplittableRandom random;

    /** Whether the next prepared branch is to be committed or rolled back; null if nobody waits for one. */
    private @Nullable Boolean waitsToCommit;

    Administrator(SimDatabase database, SplittableRandom random) {
        this.database = database;
        this.random = random;
    }

    /** Ends a prepared branch, now or as soon as there is one. */
    public void ends(boolean commits) {
        if (!endOne(commits)) {
            waitsToCommit = commits;
        }
    }

    /** Stops waiting for a prepared branch. */
    public void goAway() {
        waitsToCommit = null;
    }

    /** Called when a branch was prepared. */
    void lookAgain() {
        Boolean commits = waitsToCommit;
        Machine server = database.machine();
        if (commits != null && server != null) {
            waitsToCommit = null;
            server.after(random.nextLong(HESITATES_NS), () -> endOne(commits));
        }
    }

    private boolean endOne(boolean commits) {
        List<Work> prepared = List.copyOf(database.store().prepared.values());
        if (prepared.isEmpty()) {
            return false;
        }
        Work work = prepared.get(0);
        database.scheduler()
                .trace(database.name().value(), () -> "a person " + (commits ? "commits " : "rolls back ") + work.gid);
        if (commits) {
            database.commit(work, Hand.PERSON, "");
        } else {
            database.abort(work, Hand.PERSON, "");
        }
        return true;
    }
}

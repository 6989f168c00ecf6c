package io.nemcon.torture.world;

import io.nemcon.client.DecidedBy;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.torture.plan.FaultPlan;
import io.nemcon.torture.plan.Round;
import io.nemcon.torture.plan.Setup;
import io.nemcon.xa.spi.Mode;
import java.time.Duration;
import java.util.List;

/**
 * The processes of a round, and their options. Immutable.
 *
 * @param mode how the databases take part
 * @param decidedBy who decides transactions
 * @param faultPercent share of the planned faults that are injected
 * @param httpPort of the first node; the others have the next ones. 0 for none
 * @param jvmOptions of all nodes and apps, in addition to the usual ones
 */
public record RunSetting(
        Round round,
        DatabaseKind firstDatabase,
        DatabaseKind secondDatabase,
        Mode mode,
        DecidedBy decidedBy,
        int faultPercent,
        int httpPort,
        List<String> jvmOptions) {

    public RunSetting {
        jvmOptions = List.copyOf(jvmOptions);
    }

    /** Returns how long faults are injected. */
    public Duration length() {
        return Duration.ofSeconds(round.seconds());
    }

    /** Returns the name of the database that the set-up concerns. */
    public String subject() {
        return round.subject(round.setup().needsPostgres() && secondDatabase != DatabaseKind.POSTGRESQL ? 1 : 2);
    }

    public boolean hasEmbeddedLedger() {
        return round.setup() == Setup.EMBEDDED;
    }

    public FaultPlan plan() {
        return round.plan(subject()).reducedTo(faultPercent);
    }

    /**
     * Whether apps give Nemcon a pool of their own for the subject. That database has to decide, and has no undo mode.
     */
    public boolean hasOwnDataSource() {
        return round.hasOwnDataSource() && mode != Mode.UNDO && decidedBy == DecidedBy.AUTO;
    }
}

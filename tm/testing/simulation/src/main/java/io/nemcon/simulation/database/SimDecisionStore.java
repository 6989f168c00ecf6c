package io.nemcon.simulation.database;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Witness;
import io.nemcon.node.host.Host;
import io.nemcon.xa.engine.DecisionLookup;
import io.nemcon.xa.engine.DecisionStore;
import io.nemcon.xa.engine.SessionRecord;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

/** The engine's port to the table of decisions, over one simulated connection. */
record SimDecisionStore(SimDatabase database, DatabaseSession session) implements DecisionStore {

    static final Duration TIMEOUT = Duration.ofSeconds(2);

    DecisionLookup lookup(Host host) {
        return new DecisionLookup(host, this, TIMEOUT);
    }

    @Override
    public String name() {
        return "the decisions of " + database;
    }

    @Override
    public boolean exists() {
        return true;
    }

    @Override
    public Optional<Row> find(Gtrid gtrid) throws SQLException {
        return session.read(
                () -> "row of " + Gids.message(gtrid),
                at -> database.decisions().find(gtrid));
    }

    @Override
    public Optional<SessionRecord> findSession(Gtrid gtrid) throws SQLException {
        return session.read(
                () -> "session of " + Gids.message(gtrid),
                at -> database.decisions().findSession(gtrid));
    }

    @Override
    public String timeline() throws SQLException {
        return session.read(() -> "timeline", at -> database.decisions().timeline());
    }

    @Override
    public String run() throws SQLException {
        return session.read(() -> "run", at -> Integer.toString(database.incarnation()));
    }

    @Override
    public void insertAborted(Gtrid gtrid) throws SQLException {
        session.ask(
                () -> "rule out " + Gids.message(gtrid),
                at -> database.decisions().insertAborted(gtrid));
    }

    /** Does nothing: the row is inserted and committed in one step here. */
    @Override
    public void endInserter(Gtrid gtrid) {}

    @Override
    public Witness awaitDurability() throws SQLException {
        return session.ask(() -> "wait for the standby", at -> Witness.NONE);
    }
}

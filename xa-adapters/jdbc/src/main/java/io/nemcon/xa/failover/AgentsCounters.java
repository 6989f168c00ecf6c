package io.nemcon.xa.failover;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.internal.CountedDatabase;
import io.nemcon.agent.internal.CounterReader;
import io.nemcon.agent.internal.CounterRows;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A recovery agent's access to the commit counters of its database, over the agent's own connection. Not thread-safe. */
public final class AgentsCounters implements CounterReader<ResourceUnreachableException> {

    private static final Logger LOG = LoggerFactory.getLogger(AgentsCounters.class);

    /** Implemented by the recovery of a database. */
    public interface Owner extends CounterReader.Owner<ResourceUnreachableException> {
        @Override
        AgentsCounters counters();
    }

    private final AdapterSettings settings;
    private final AgentsDecisions.Runner runner;
    private @Nullable CounterTable table;
    private @Nullable CountedDatabase counted;
    private boolean warned;

    public AgentsCounters(AdapterSettings settings, AgentsDecisions.Runner runner) {
        this.settings = settings;
        this.runner = runner;
    }

    /** Has the agent count the commits of this data source. Called before the resource is registered. */
    public void count(CountedDatabase database) {
        counted = database;
    }

    @Override
    public @Nullable CountedDatabase countedDatabase() {
        return counted;
    }

    private CounterTable table(Connection connection) throws SQLException {
        if (table == null) {
            table = CounterTable.of(connection, settings);
        }
        return table;
    }

    @Override
    public @Nullable CounterRows readCounters() throws ResourceUnreachableException {
        return runner.run(connection -> Optional.ofNullable(read(connection))).orElse(null);
    }

    private @Nullable CounterRows read(Connection connection) throws SQLException {
        CounterTable counters = table(connection);
        if (counters.mayLag(connection)) {
            return null;
        }
        CounterRows rows = counters.read(connection, PrimaryServer.of(connection), null);
        if (rows == null && !warned) {
            warned = true;
            LOG.warn(
                    "resource {}: its agent does not notice lost commits, because it may not read their counters. An"
                            + " administrator has to run GRANT SELECT ON {} TO {}",
                    settings.name(),
                    counters.name(),
                    settings.userInWords());
        }
        return rows;
    }

    @Override
    public boolean needsStoredId(String previousIdentity, String identity) throws ResourceUnreachableException {
        return runner.run(connection -> table(connection).needsStoredId(previousIdentity, identity));
    }
}

package io.nemcon.xa.failover;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.internal.CountedDatabase;
import io.nemcon.agent.internal.CounterReader;
import io.nemcon.agent.internal.CounterRows;
import io.nemcon.agent.internal.CounterWriter;
import io.nemcon.agent.internal.RepeatableStep;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.PrimaryAnswer.Counter;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.internal.RiskCause;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A recovery agent's access to the commit counters of its database, over the agent's own connection. Not thread-safe. */
public final class AgentsCounters implements CounterReader<ResourceUnreachableException>, CounterWriter {

    /** Implemented by the recovery of a database. */
    public interface Owner extends CounterReader.Owner<ResourceUnreachableException> {
        @Override
        AgentsCounters counters();
    }

    private final AdapterSettings settings;
    private final AgentsDecisions.Runner runner;
    private final RiskCause unreadable;
    private final RiskCause unwritable;
    private @Nullable CounterTable table;
    private @Nullable CounterSteps counted;
    private boolean writable = true;

    public AgentsCounters(AdapterSettings settings, AgentsDecisions.Runner runner) {
        this.settings = settings;
        this.runner = runner;
        this.unreadable = new RiskCause(settings, RiskKind.UNNOTICED_RESTORE);
        this.unwritable = new RiskCause(settings, RiskKind.UNNOTICED_RESTORE);
    }

    /** Has the agent count the commits of this data source. Called before the resource is registered. */
    public void count(CounterSteps database) {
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
        if (rows != null) {
            unreadable.withdraw();
        } else if (counted == null) { // A data source reports what its user lacks when it has commits to count.
            unreadable.report("its agent does not notice lost commits, because it may not read their counters. An"
                    + " administrator has to run GRANT SELECT ON " + counters.name() + " TO " + settings.userInWords());
        }
        return rows;
    }

    @Override
    public String findLostOwnCommit() throws ResourceUnreachableException {
        CounterSteps steps = counted;
        return steps == null ? "" : runner.run(steps.watch::lossOnNewServer).orElse("");
    }

    @Override
    public void repeat(RepeatableStep step) throws ResourceUnreachableException {
        runner.run(connection -> {
            table(connection).repeat(connection, PrimaryServer.of(connection), step);
            return step;
        });
    }

    @Override
    public boolean isBelow(long number) throws ResourceUnreachableException {
        return runner.run(connection -> table(connection).isBelow(connection, number));
    }

    @Override
    public CounterWriter writer() {
        return this;
    }

    @Override
    public boolean isWritable() {
        return writable;
    }

    /**
     * Never creates the table. It would belong to the agent's user, or appear in a schema that was just cleaned for a
     * migration tool.
     */
    @Override
    public @Nullable Step step(SessionId session, long writer, long steps, boolean first, Predicate<CounterRows> guard)
            throws SQLException {
        Counter wanted = new Counter(session, 0, 0, 0, writer, steps);
        return write(connection -> Optional.ofNullable(stepOver(connection, wanted, first, guard)))
                .orElse(null);
    }

    private @Nullable Step stepOver(Connection connection, Counter wanted, boolean first, Predicate<CounterRows> guard)
            throws SQLException {
        CounterTable counters = table(connection);
        writable = !counters.mayLag(connection) && counters.hasId(connection);
        if (!writable) {
            return null;
        }
        try {
            Step step = counters.step(connection, PrimaryServer.of(connection), wanted, first, guard::test);
            if (step != null) {
                unwritable.withdraw();
            }
            return step;
        } catch (SQLException e) {
            if (CounterTable.isNoAnswer(connection, e) || counters.mayLag(connection)) {
                throw e;
            }
            writable = false;
            reportRefusedWrite(counters, e);
            return null;
        }
    }

    private void reportRefusedWrite(CounterTable counters, SQLException refusal) {
        if (counted == null) {
            unwritable.report("a loss of the last commits of a killed application may go unnoticed, because its agent"
                    + " can't count them ("
                    + JdbcPasswords.masked(String.valueOf(refusal.getMessage())).replace('\n', ' ')
                    + "). An administrator has to run " + counters.grantSql(settings.userInWords()));
        }
    }

    @Override
    public void delete(List<Long> writers) throws SQLException {
        write(connection -> {
            table(connection).delete(connection, writers);
            return writers;
        });
    }

    private <T> T write(AgentsDecisions.Task<T> task) throws SQLException {
        try {
            return runner.run(task);
        } catch (ResourceUnreachableException e) {
            throw new SQLException(e.getMessage(), e);
        }
    }

    @Override
    public boolean needsStoredId(String previousIdentity, String identity) throws ResourceUnreachableException {
        return runner.run(connection -> table(connection).needsStoredId(previousIdentity, identity));
    }
}

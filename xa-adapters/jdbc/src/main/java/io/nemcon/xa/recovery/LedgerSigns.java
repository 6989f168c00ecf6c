package io.nemcon.xa.recovery;

import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.agent.internal.OtherLedgers;
import io.nemcon.core.id.GroupId;
import io.nemcon.xa.decision.AgentsDecisions;
import io.nemcon.xa.decision.Door;
import io.nemcon.xa.decision.SharedConnection;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Shows the signs of a ledger as session locks, in any mode. */
public final class LedgerSigns implements OtherLedgers {

    /** Matches the URLs of databases that only one process can open. */
    private static final Pattern IN_PROCESS =
            Pattern.compile("(?is)jdbc:(h2|derby|hsqldb|sqlite):(?!.*(//|AUTO_SERVER=TRUE)).*");

    private final String url;
    private final AgentsDecisions.Runner agent;
    private final SharedConnection claims;

    private volatile @Nullable LedgerLocks locks;

    /** The answer to every question, once the database is known to have no such locks. */
    private volatile @Nullable Sighting withoutLocks;

    private interface Look {
        boolean findsOther(LedgerLocks locks) throws SQLException;
    }

    public LedgerSigns(AdapterSettings settings, AgentsDecisions.Runner agent, Door connectionFactory) {
        this.url = settings.url();
        this.agent = agent;
        this.claims = new SharedConnection(connectionFactory, settings.verifyTimeout());
    }

    @Override
    public Sighting announce(String name, GroupId own) throws SQLException {
        Sighting known = withoutLocks;
        if (known != null) {
            return known;
        }
        try {
            return agent.run(connection -> look(connection, usable -> {
                usable.take(connection, name, own);
                return usable.isHeldByOther(connection, name, own);
            }));
        } catch (ResourceUnreachableException failed) {
            throw new SQLException(failed.getMessage(), failed);
        }
    }

    @Override
    public Sighting claim(String name, GroupId own) throws SQLException {
        Sighting known = withoutLocks;
        if (known != null) {
            return known;
        }
        Sighting sighting = claims.run(connection -> look(connection, usable -> {
            if (usable.isHeldByOther(connection, name, own)) {
                return true;
            }
            usable.take(connection, name, own);
            return usable.isHeldByOther(connection, name, own);
        }));
        if (withoutLocks != null) {
            claims.release();
        }
        return sighting;
    }

    @Override
    public void release(String name, GroupId own) throws SQLException {
        if (withoutLocks == null) {
            claims.run(connection -> look(connection, usable -> {
                usable.release(connection, name, own);
                return false;
            }));
        }
    }

    private Sighting look(Connection connection, Look look) throws SQLException {
        LedgerLocks known = locks;
        if (known == null) {
            RecoveryDialect dialect = RecoveryDialect.of(connection);
            known = dialect == null ? null : dialect.ledgerLocks();
            locks = known;
        }
        if (known == null) {
            Sighting answer = IN_PROCESS
                            .matcher(
                                    url.isEmpty()
                                            ? String.valueOf(
                                                    connection.getMetaData().getURL())
                                            : url)
                            .matches()
                    ? Sighting.NONE
                    : new Sighting(false, "Nemcon cannot see other ledgers in this kind of database");
            withoutLocks = answer;
            return answer;
        }
        String obstacle = known.obstacle(connection);
        return new Sighting(obstacle.isEmpty() && look.findsOther(known), obstacle);
    }

    @Override
    public void close() {
        claims.close();
    }
}

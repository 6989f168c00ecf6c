package io.nemcon.xa.engine;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.spi.SharedSession;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A database as its agent sees it, over one connection of its own, which is opened when it is needed and again after any
 * error. Used by one thread at a time; {@link #close} may be called by another.
 *
 * @param <C> the connection, with the questions that this kind of database answers
 */
public abstract class DatabaseRecovery<C extends AutoCloseable> implements RecoverableResource {

    /** What {@link #commit} and {@link #rollback} return if the database has acknowledged the command. */
    protected static final String ACKNOWLEDGED = "";

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseRecovery.class);

    /** A call of the database. */
    protected interface Question<C, T> {
        T ask(C connection) throws SQLException, ResourceUnreachableException;
    }

    private final ResourceName name;
    private volatile @Nullable C connection;

    protected DatabaseRecovery(ResourceName name) {
        this.name = name;
    }

    protected abstract C connect() throws SQLException;

    /** Returns the error as one line of text, without secrets. */
    protected abstract String message(SQLException error);

    /** Whether the server refused the command and is still there. */
    protected boolean refused(SQLException error) {
        return false;
    }

    /** See {@link Inspection#requireSameServer}. */
    protected void requireSameServer(C open) throws SQLException {}

    @Override
    public final ResourceName name() {
        return name;
    }

    /** Returns the connection if it is open. */
    protected final @Nullable C connection() {
        return connection;
    }

    protected final <T> T ask(Question<C, T> question) throws ResourceUnreachableException {
        SharedSession session = SharedSession.NOT_SHARED;
        try {
            C open = resumeOrConnect();
            session = SharedSession.of(open);
            requireSameServer(open);
            T answer = question.ask(open);
            requireSameServer(open);
            return answer;
        } catch (SQLException e) {
            session.discard();
            close();
            throw new ResourceUnreachableException("resource " + name + " did not answer its agent: " + message(e), e);
        } catch (ResourceUnreachableException e) {
            session.discard();
            close();
            throw e;
        } finally {
            session.pause();
        }
    }

    /** A new connection may lead to another server, so the agent has to learn that the old one was lost. */
    private C resumeOrConnect() throws SQLException {
        C open = connection;
        if (open == null) {
            open = connect();
            connection = open;
        } else if (!SharedSession.of(open).resume()) {
            throw new SQLException("the connection that is reserved for recovery was lost", "08003");
        }
        return open;
    }

    /** Runs a command that ends a branch. A refusal is returned as text, so that the agent goes on with others. */
    protected final String finish(Question<C, String> command) throws ResourceUnreachableException {
        return ask(open -> {
            try {
                return command.ask(open);
            } catch (SQLException e) {
                if (refused(e)) {
                    return message(e);
                }
                throw e;
            }
        });
    }

    @Override
    public final void close() {
        C open = connection;
        connection = null;
        if (open == null) {
            return;
        }
        try {
            open.close();
        } catch (Exception e) { // declared by AutoCloseable
            LOG.debug("resource {}: the agent's connection was already broken when it was closed", name, e);
        }
    }
}

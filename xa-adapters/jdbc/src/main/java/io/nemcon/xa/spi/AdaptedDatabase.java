package io.nemcon.xa.spi;

import com.zaxxer.hikari.HikariConfig;
import io.nemcon.agent.Position;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.branch.Enlister.BranchContext;
import io.nemcon.core.id.BranchId;
import io.nemcon.xa.diagnosis.Finding;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import org.jspecify.annotations.Nullable;

/** One database, opened by its adapter. Thread-safe. */
public interface AdaptedDatabase {

    /**
     * What {@link #lifeOf} returns where a restart of the server means nothing: the database has no transaction
     * numbers, and its identity is compared once.
     */
    String LIFE = "any";

    /** Sets the pool's source of connections and how they are set up. Called once, before the pool starts. */
    void configure(HikariConfig pool);

    /**
     * Called in place of {@link #configure} if the connections are borrowed from a pool of the application. Returns the
     * auto-commit mode that they are to have.
     */
    default boolean configureForApplicationPool() {
        HikariConfig wanted = new HikariConfig();
        configure(wanted);
        return wanted.isAutoCommit();
    }

    /**
     * Whether a borrowed connection may keep the auto-commit mode that it has, because {@link #begin} and {@link
     * #useAlone} switch that if necessary.
     */
    default boolean takesEitherCommitMode() {
        return false;
    }

    /** Removes what a branch has left in the session, before its connection goes back to a pool of the application. */
    default void cleanSession(Connection connection) throws SQLException {}

    /**
     * Starts a branch on a connection of the pool. The branch owns the connection from here on, even if this throws.
     *
     * @throws SQLException if the branch could not be started; nothing is left behind
     */
    WorkBranch begin(BranchId id, BranchContext context, BorrowedConnection connection) throws SQLException;

    /**
     * Whether a branch gets its isolation level by {@code SET TRANSACTION} as its first statement. Otherwise it is set
     * on the connection before the branch begins, and the pool resets it.
     */
    default boolean setsIsolationInTransaction() {
        return false;
    }

    /** Called before a read-only branch begins on the connection. As a rule the pool resets the mode. */
    default void setReadOnly(BorrowedConnection borrowed) throws SQLException {
        borrowed.connection().setReadOnly(true);
    }

    /** Puts a connection of the pool into auto-commit mode, for use outside of transactions. */
    void useAlone(Connection connection) throws SQLException;

    /** Called before a branch begins on a connection that the application is using in auto-commit mode. */
    default void interruptUseAlone(Connection connection) throws SQLException {}

    /**
     * Notes what the beginning or the end of such a branch would change in the application's session, and returns what
     * restores that.
     */
    default BorrowedConnection.Cleanup saveSession(Connection connection) throws SQLException {
        return ended -> {};
    }

    /**
     * Called before Nemcon runs transactions of its own on an unused connection that goes on to a branch. Gives up what the
     * last branch has prepared there for the next one.
     */
    default void beforeOwnTransactions(Connection connection) throws SQLException {}

    /**
     * Identifies the run of the server, from one start to the next, that this connection belongs to. Null if the
     * database has neither transaction numbers, which would show whether it was restored to an earlier state, nor an
     * identity. The connection is unused, and is left as it was.
     */
    default @Nullable String lifeOf(Connection connection) throws SQLException {
        return null;
    }

    /** Takes a new transaction number: see {@link RecoverableResource#position}. */
    default long positionOf(Connection connection) throws SQLException {
        throw new SQLFeatureNotSupportedException(
                "this database has no transaction numbers by which a restore could be detected");
    }

    /**
     * Tells the group where this database stands and which one it is, over an unused connection: see {@link Position}.
     */
    default Position<SQLException> whereaboutsOf(Connection connection) {
        return () -> positionOf(connection);
    }

    /** Returns this database as a resource for its agent; a new one each time. */
    RecoverableResource recoverable();

    /**
     * Returns why no transaction may begin there now, and what fixes it: in undo mode, because the undo log is not as
     * it was installed. Empty if nothing is known against it. Called every few seconds over an unused connection of the
     * pool, which is left as it was.
     */
    default String damageOf(Connection connection) throws SQLException {
        return "";
    }

    /**
     * Returns whether this database decides transactions by last resource commit, and why; null if this kind of
     * database never does. Called once, when the data source is built, if databases may decide. Later changes are
     * logged by the database itself.
     */
    default @Nullable Finding whoDecides() throws SQLException {
        return null;
    }

    /** What this database cannot do in transactions, as text for an operator; empty if nothing is missing. */
    String limits();

    /** Closes what it keeps outside the pool. A transaction that is not over yet may still end. */
    default void close() {}
}

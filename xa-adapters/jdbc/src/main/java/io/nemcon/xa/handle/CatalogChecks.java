package io.nemcon.xa.handle;

import io.nemcon.xa.text.SqlText;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Finds the risks of a data source's statements that only its database's catalog shows. Thread-safe. */
public interface CatalogChecks {

    /** The checks of one branch. The defaults check nothing. */
    interface OfBranch {

        OfBranch NONE = new OfBranch() {};

        /** Called before a statement that changes rows, and throws to refuse it. */
        default void beforeChange(SqlText text) throws SQLException {}

        /** Called before any other statement, which may call a function that writes, and throws to refuse it. */
        default void beforeQuery(SqlText text) throws SQLException {}

        /** Called before Nemcon itself works in the branch, for example to write to an outbox. */
        default void beforeOwnStatements() {}

        /** Called before the branch votes or commits. Returns the message of a refusal. */
        default Optional<String> checkCommit() {
            return Optional.empty();
        }

        /** Called after a statement that has changed the schema. */
        default void schemaChanged(SqlText text) {}

        /** Called directly after the branch has ended, if its connection still works. Usually sends nothing. */
        default void afterEnd() throws SQLException {}
    }

    CatalogChecks NONE = (connection, risks) -> OfBranch.NONE;

    /** Sends nothing. */
    OfBranch ofBranch(Connection connection, StatementRisks risks) throws SQLException;

    /** Called after a statement outside of transactions that has changed the schema. */
    default void schemaChanged(SqlText text) {}
}

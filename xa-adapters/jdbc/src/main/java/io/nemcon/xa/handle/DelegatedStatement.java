package io.nemcon.xa.handle;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;

/** A statement that forwards to another one the calls that run no SQL. */
interface DelegatedStatement extends Statement {

    /** The statement that calls are forwarded to; throws if they are refused. */
    Statement delegate() throws SQLException;

    @Override
    default int getMaxFieldSize() throws SQLException {
        return delegate().getMaxFieldSize();
    }

    @Override
    default void setMaxFieldSize(int value) throws SQLException {
        delegate().setMaxFieldSize(value);
    }

    @Override
    default int getMaxRows() throws SQLException {
        return delegate().getMaxRows();
    }

    @Override
    default void setMaxRows(int value) throws SQLException {
        delegate().setMaxRows(value);
    }

    @Override
    default void setEscapeProcessing(boolean value) throws SQLException {
        delegate().setEscapeProcessing(value);
    }

    @Override
    default int getQueryTimeout() throws SQLException {
        return delegate().getQueryTimeout();
    }

    @Override
    default void setQueryTimeout(int value) throws SQLException {
        delegate().setQueryTimeout(value);
    }

    @Override
    default SQLWarning getWarnings() throws SQLException {
        return delegate().getWarnings();
    }

    @Override
    default void clearWarnings() throws SQLException {
        delegate().clearWarnings();
    }

    @Override
    default void setCursorName(String value) throws SQLException {
        delegate().setCursorName(value);
    }

    @Override
    default void setFetchDirection(int value) throws SQLException {
        delegate().setFetchDirection(value);
    }

    @Override
    default int getFetchDirection() throws SQLException {
        return delegate().getFetchDirection();
    }

    @Override
    default void setFetchSize(int value) throws SQLException {
        delegate().setFetchSize(value);
    }

    @Override
    default int getFetchSize() throws SQLException {
        return delegate().getFetchSize();
    }

    @Override
    default int getResultSetConcurrency() throws SQLException {
        return delegate().getResultSetConcurrency();
    }

    @Override
    default int getResultSetType() throws SQLException {
        return delegate().getResultSetType();
    }

    @Override
    default int getResultSetHoldability() throws SQLException {
        return delegate().getResultSetHoldability();
    }

    @Override
    default void setPoolable(boolean value) throws SQLException {
        delegate().setPoolable(value);
    }

    @Override
    default boolean isPoolable() throws SQLException {
        return delegate().isPoolable();
    }

    @Override
    default void closeOnCompletion() throws SQLException {
        delegate().closeOnCompletion();
    }

    @Override
    default boolean isCloseOnCompletion() throws SQLException {
        return delegate().isCloseOnCompletion();
    }

    @Override
    default void setLargeMaxRows(long value) throws SQLException {
        delegate().setLargeMaxRows(value);
    }

    @Override
    default long getLargeMaxRows() throws SQLException {
        return delegate().getLargeMaxRows();
    }

    @Override
    default String enquoteLiteral(String value) throws SQLException {
        return delegate().enquoteLiteral(value);
    }

    @Override
    default String enquoteIdentifier(String identifier, boolean alwaysQuote) throws SQLException {
        return delegate().enquoteIdentifier(identifier, alwaysQuote);
    }

    @Override
    default boolean isSimpleIdentifier(String value) throws SQLException {
        return delegate().isSimpleIdentifier(value);
    }

    @Override
    default String enquoteNCharLiteral(String value) throws SQLException {
        return delegate().enquoteNCharLiteral(value);
    }
}

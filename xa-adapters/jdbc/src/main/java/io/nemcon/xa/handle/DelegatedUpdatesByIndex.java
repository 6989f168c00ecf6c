package io.nemcon.xa.handle;

import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.Ref;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;

/** Forwards the methods that change a column of the current row by its index. */
interface DelegatedUpdatesByIndex extends DelegatedResultSet {

    @Override
    default void updateNull(int index) throws SQLException {
        delegate().updateNull(index);
    }

    @Override
    default void updateBoolean(int index, boolean value) throws SQLException {
        delegate().updateBoolean(index, value);
    }

    @Override
    default void updateByte(int index, byte value) throws SQLException {
        delegate().updateByte(index, value);
    }

    @Override
    default void updateShort(int index, short value) throws SQLException {
        delegate().updateShort(index, value);
    }

    @Override
    default void updateInt(int index, int value) throws SQLException {
        delegate().updateInt(index, value);
    }

    @Override
    default void updateLong(int index, long value) throws SQLException {
        delegate().updateLong(index, value);
    }

    @Override
    default void updateFloat(int index, float value) throws SQLException {
        delegate().updateFloat(index, value);
    }

    @Override
    default void updateDouble(int index, double value) throws SQLException {
        delegate().updateDouble(index, value);
    }

    @Override
    default void updateBigDecimal(int index, BigDecimal value) throws SQLException {
        delegate().updateBigDecimal(index, value);
    }

    @Override
    default void updateString(int index, String value) throws SQLException {
        delegate().updateString(index, value);
    }

    @Override
    default void updateBytes(int index, byte[] value) throws SQLException {
        delegate().updateBytes(index, value);
    }

    @Override
    default void updateDate(int index, Date value) throws SQLException {
        delegate().updateDate(index, value);
    }

    @Override
    default void updateTime(int index, Time value) throws SQLException {
        delegate().updateTime(index, value);
    }

    @Override
    default void updateTimestamp(int index, Timestamp value) throws SQLException {
        delegate().updateTimestamp(index, value);
    }

    @Override
    default void updateAsciiStream(int index, InputStream value, int length) throws SQLException {
        delegate().updateAsciiStream(index, value, length);
    }

    @Override
    default void updateBinaryStream(int index, InputStream value, int length) throws SQLException {
        delegate().updateBinaryStream(index, value, length);
    }

    @Override
    default void updateCharacterStream(int index, Reader value, int length) throws SQLException {
        delegate().updateCharacterStream(index, value, length);
    }

    @Override
    default void updateObject(int index, Object value, int scaleOrLength) throws SQLException {
        delegate().updateObject(index, value, scaleOrLength);
    }

    @Override
    default void updateObject(int index, Object value) throws SQLException {
        delegate().updateObject(index, value);
    }

    @Override
    default void updateRef(int index, Ref value) throws SQLException {
        delegate().updateRef(index, value);
    }

    @Override
    default void updateBlob(int index, Blob value) throws SQLException {
        delegate().updateBlob(index, value);
    }

    @Override
    default void updateClob(int index, Clob value) throws SQLException {
        delegate().updateClob(index, value);
    }

    @Override
    default void updateArray(int index, Array value) throws SQLException {
        delegate().updateArray(index, value);
    }

    @Override
    default void updateRowId(int index, RowId value) throws SQLException {
        delegate().updateRowId(index, value);
    }

    @Override
    default void updateNString(int index, String value) throws SQLException {
        delegate().updateNString(index, value);
    }

    @Override
    default void updateNClob(int index, NClob value) throws SQLException {
        delegate().updateNClob(index, value);
    }

    @Override
    default void updateSQLXML(int index, SQLXML value) throws SQLException {
        delegate().updateSQLXML(index, value);
    }

    @Override
    default void updateNCharacterStream(int index, Reader value, long length) throws SQLException {
        delegate().updateNCharacterStream(index, value, length);
    }

    @Override
    default void updateAsciiStream(int index, InputStream value, long length) throws SQLException {
        delegate().updateAsciiStream(index, value, length);
    }

    @Override
    default void updateBinaryStream(int index, InputStream value, long length) throws SQLException {
        delegate().updateBinaryStream(index, value, length);
    }

    @Override
    default void updateCharacterStream(int index, Reader value, long length) throws SQLException {
        delegate().updateCharacterStream(index, value, length);
    }

    @Override
    default void updateBlob(int index, InputStream value, long length) throws SQLException {
        delegate().updateBlob(index, value, length);
    }

    @Override
    default void updateClob(int index, Reader value, long length) throws SQLException {
        delegate().updateClob(index, value, length);
    }

    @Override
    default void updateNClob(int index, Reader value, long length) throws SQLException {
        delegate().updateNClob(index, value, length);
    }

    @Override
    default void updateNCharacterStream(int index, Reader value) throws SQLException {
        delegate().updateNCharacterStream(index, value);
    }

    @Override
    default void updateAsciiStream(int index, InputStream value) throws SQLException {
        delegate().updateAsciiStream(index, value);
    }

    @Override
    default void updateBinaryStream(int index, InputStream value) throws SQLException {
        delegate().updateBinaryStream(index, value);
    }

    @Override
    default void updateCharacterStream(int index, Reader value) throws SQLException {
        delegate().updateCharacterStream(index, value);
    }

    @Override
    default void updateBlob(int index, InputStream value) throws SQLException {
        delegate().updateBlob(index, value);
    }

    @Override
    default void updateClob(int index, Reader value) throws SQLException {
        delegate().updateClob(index, value);
    }

    @Override
    default void updateNClob(int index, Reader value) throws SQLException {
        delegate().updateNClob(index, value);
    }

    @Override
    default void updateObject(int index, Object value, SQLType type, int scaleOrLength) throws SQLException {
        delegate().updateObject(index, value, type, scaleOrLength);
    }

    @Override
    default void updateObject(int index, Object value, SQLType type) throws SQLException {
        delegate().updateObject(index, value, type);
    }
}

package io.nemcon.xa.handle;

import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.Ref;
import java.sql.ResultSetMetaData;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.Calendar;

/** Forwards the methods of a prepared statement that set and describe its parameters. */
interface DelegatedParameters extends DelegatedStatement, PreparedStatement {

    @Override
    PreparedStatement delegate() throws SQLException;

    @Override
    default void setNull(int index, int type) throws SQLException {
        delegate().setNull(index, type);
    }

    @Override
    default void setBoolean(int index, boolean value) throws SQLException {
        delegate().setBoolean(index, value);
    }

    @Override
    default void setByte(int index, byte value) throws SQLException {
        delegate().setByte(index, value);
    }

    @Override
    default void setShort(int index, short value) throws SQLException {
        delegate().setShort(index, value);
    }

    @Override
    default void setInt(int index, int value) throws SQLException {
        delegate().setInt(index, value);
    }

    @Override
    default void setLong(int index, long value) throws SQLException {
        delegate().setLong(index, value);
    }

    @Override
    default void setFloat(int index, float value) throws SQLException {
        delegate().setFloat(index, value);
    }

    @Override
    default void setDouble(int index, double value) throws SQLException {
        delegate().setDouble(index, value);
    }

    @Override
    default void setBigDecimal(int index, BigDecimal value) throws SQLException {
        delegate().setBigDecimal(index, value);
    }

    @Override
    default void setString(int index, String value) throws SQLException {
        delegate().setString(index, value);
    }

    @Override
    default void setBytes(int index, byte[] value) throws SQLException {
        delegate().setBytes(index, value);
    }

    @Override
    default void setDate(int index, Date value) throws SQLException {
        delegate().setDate(index, value);
    }

    @Override
    default void setTime(int index, Time value) throws SQLException {
        delegate().setTime(index, value);
    }

    @Override
    default void setTimestamp(int index, Timestamp value) throws SQLException {
        delegate().setTimestamp(index, value);
    }

    @Override
    default void setAsciiStream(int index, InputStream value, int length) throws SQLException {
        delegate().setAsciiStream(index, value, length);
    }

    @Deprecated
    @Override
    default void setUnicodeStream(int index, InputStream value, int length) throws SQLException {
        delegate().setUnicodeStream(index, value, length);
    }

    @Override
    default void setBinaryStream(int index, InputStream value, int length) throws SQLException {
        delegate().setBinaryStream(index, value, length);
    }

    @Override
    default void addBatch() throws SQLException {
        delegate().addBatch();
    }

    @Override
    default void clearParameters() throws SQLException {
        delegate().clearParameters();
    }

    @Override
    default void setObject(int index, Object value, int type) throws SQLException {
        delegate().setObject(index, value, type);
    }

    @Override
    default void setObject(int index, Object value) throws SQLException {
        delegate().setObject(index, value);
    }

    @Override
    default void setCharacterStream(int index, Reader value, int length) throws SQLException {
        delegate().setCharacterStream(index, value, length);
    }

    @Override
    default void setRef(int index, Ref value) throws SQLException {
        delegate().setRef(index, value);
    }

    @Override
    default void setBlob(int index, Blob value) throws SQLException {
        delegate().setBlob(index, value);
    }

    @Override
    default void setClob(int index, Clob value) throws SQLException {
        delegate().setClob(index, value);
    }

    @Override
    default void setArray(int index, Array value) throws SQLException {
        delegate().setArray(index, value);
    }

    @Override
    default ResultSetMetaData getMetaData() throws SQLException {
        return delegate().getMetaData();
    }

    @Override
    default void setDate(int index, Date value, Calendar calendar) throws SQLException {
        delegate().setDate(index, value, calendar);
    }

    @Override
    default void setTime(int index, Time value, Calendar calendar) throws SQLException {
        delegate().setTime(index, value, calendar);
    }

    @Override
    default void setTimestamp(int index, Timestamp value, Calendar calendar) throws SQLException {
        delegate().setTimestamp(index, value, calendar);
    }

    @Override
    default void setNull(int index, int type, String typeName) throws SQLException {
        delegate().setNull(index, type, typeName);
    }

    @Override
    default void setURL(int index, URL value) throws SQLException {
        delegate().setURL(index, value);
    }

    @Override
    default ParameterMetaData getParameterMetaData() throws SQLException {
        return delegate().getParameterMetaData();
    }

    @Override
    default void setRowId(int index, RowId value) throws SQLException {
        delegate().setRowId(index, value);
    }

    @Override
    default void setNString(int index, String value) throws SQLException {
        delegate().setNString(index, value);
    }

    @Override
    default void setNCharacterStream(int index, Reader value, long length) throws SQLException {
        delegate().setNCharacterStream(index, value, length);
    }

    @Override
    default void setNClob(int index, NClob value) throws SQLException {
        delegate().setNClob(index, value);
    }

    @Override
    default void setClob(int index, Reader value, long length) throws SQLException {
        delegate().setClob(index, value, length);
    }

    @Override
    default void setBlob(int index, InputStream value, long length) throws SQLException {
        delegate().setBlob(index, value, length);
    }

    @Override
    default void setNClob(int index, Reader value, long length) throws SQLException {
        delegate().setNClob(index, value, length);
    }

    @Override
    default void setSQLXML(int index, SQLXML value) throws SQLException {
        delegate().setSQLXML(index, value);
    }

    @Override
    default void setObject(int index, Object value, int type, int scaleOrLength) throws SQLException {
        delegate().setObject(index, value, type, scaleOrLength);
    }

    @Override
    default void setAsciiStream(int index, InputStream value, long length) throws SQLException {
        delegate().setAsciiStream(index, value, length);
    }

    @Override
    default void setBinaryStream(int index, InputStream value, long length) throws SQLException {
        delegate().setBinaryStream(index, value, length);
    }

    @Override
    default void setCharacterStream(int index, Reader value, long length) throws SQLException {
        delegate().setCharacterStream(index, value, length);
    }

    @Override
    default void setAsciiStream(int index, InputStream value) throws SQLException {
        delegate().setAsciiStream(index, value);
    }

    @Override
    default void setBinaryStream(int index, InputStream value) throws SQLException {
        delegate().setBinaryStream(index, value);
    }

    @Override
    default void setCharacterStream(int index, Reader value) throws SQLException {
        delegate().setCharacterStream(index, value);
    }

    @Override
    default void setNCharacterStream(int index, Reader value) throws SQLException {
        delegate().setNCharacterStream(index, value);
    }

    @Override
    default void setClob(int index, Reader value) throws SQLException {
        delegate().setClob(index, value);
    }

    @Override
    default void setBlob(int index, InputStream value) throws SQLException {
        delegate().setBlob(index, value);
    }

    @Override
    default void setNClob(int index, Reader value) throws SQLException {
        delegate().setNClob(index, value);
    }

    @Override
    default void setObject(int index, Object value, SQLType type, int scaleOrLength) throws SQLException {
        delegate().setObject(index, value, type, scaleOrLength);
    }

    @Override
    default void setObject(int index, Object value, SQLType type) throws SQLException {
        delegate().setObject(index, value, type);
    }
}

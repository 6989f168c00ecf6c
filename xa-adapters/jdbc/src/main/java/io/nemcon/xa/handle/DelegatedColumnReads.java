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
import java.sql.Ref;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.Calendar;
import org.jspecify.annotations.Nullable;

/** Forwards the methods that read a column of the current row, except getObject. */
interface DelegatedColumnReads extends DelegatedResultSet {

    @Override
    default String getString(int index) throws SQLException {
        return delegate().getString(index);
    }

    @Override
    default boolean getBoolean(int index) throws SQLException {
        return delegate().getBoolean(index);
    }

    @Override
    default byte getByte(int index) throws SQLException {
        return delegate().getByte(index);
    }

    @Override
    default short getShort(int index) throws SQLException {
        return delegate().getShort(index);
    }

    @Override
    default int getInt(int index) throws SQLException {
        return delegate().getInt(index);
    }

    @Override
    default long getLong(int index) throws SQLException {
        return delegate().getLong(index);
    }

    @Override
    default float getFloat(int index) throws SQLException {
        return delegate().getFloat(index);
    }

    @Override
    default double getDouble(int index) throws SQLException {
        return delegate().getDouble(index);
    }

    @Deprecated
    @Override
    default BigDecimal getBigDecimal(int index, int scale) throws SQLException {
        return delegate().getBigDecimal(index, scale);
    }

    @Override
    default byte[] getBytes(int index) throws SQLException {
        return delegate().getBytes(index);
    }

    @Override
    default Date getDate(int index) throws SQLException {
        return delegate().getDate(index);
    }

    @Override
    default Time getTime(int index) throws SQLException {
        return delegate().getTime(index);
    }

    @Override
    default Timestamp getTimestamp(int index) throws SQLException {
        return delegate().getTimestamp(index);
    }

    @Override
    default InputStream getAsciiStream(int index) throws SQLException {
        return delegate().getAsciiStream(index);
    }

    @Deprecated
    @Override
    default InputStream getUnicodeStream(int index) throws SQLException {
        return delegate().getUnicodeStream(index);
    }

    @Override
    default InputStream getBinaryStream(int index) throws SQLException {
        return delegate().getBinaryStream(index);
    }

    @Override
    default String getString(String label) throws SQLException {
        return delegate().getString(label);
    }

    @Override
    default boolean getBoolean(String label) throws SQLException {
        return delegate().getBoolean(label);
    }

    @Override
    default byte getByte(String label) throws SQLException {
        return delegate().getByte(label);
    }

    @Override
    default short getShort(String label) throws SQLException {
        return delegate().getShort(label);
    }

    @Override
    default int getInt(String label) throws SQLException {
        return delegate().getInt(label);
    }

    @Override
    default long getLong(String label) throws SQLException {
        return delegate().getLong(label);
    }

    @Override
    default float getFloat(String label) throws SQLException {
        return delegate().getFloat(label);
    }

    @Override
    default double getDouble(String label) throws SQLException {
        return delegate().getDouble(label);
    }

    @Deprecated
    @Override
    default BigDecimal getBigDecimal(String label, int scale) throws SQLException {
        return delegate().getBigDecimal(label, scale);
    }

    @Override
    default byte[] getBytes(String label) throws SQLException {
        return delegate().getBytes(label);
    }

    @Override
    default Date getDate(String label) throws SQLException {
        return delegate().getDate(label);
    }

    @Override
    default Time getTime(String label) throws SQLException {
        return delegate().getTime(label);
    }

    @Override
    default Timestamp getTimestamp(String label) throws SQLException {
        return delegate().getTimestamp(label);
    }

    @Override
    default InputStream getAsciiStream(String label) throws SQLException {
        return delegate().getAsciiStream(label);
    }

    @Deprecated
    @Override
    default InputStream getUnicodeStream(String label) throws SQLException {
        return delegate().getUnicodeStream(label);
    }

    @Override
    default InputStream getBinaryStream(String label) throws SQLException {
        return delegate().getBinaryStream(label);
    }

    @Override
    default Reader getCharacterStream(int index) throws SQLException {
        return delegate().getCharacterStream(index);
    }

    @Override
    default Reader getCharacterStream(String label) throws SQLException {
        return delegate().getCharacterStream(label);
    }

    @Override
    default BigDecimal getBigDecimal(int index) throws SQLException {
        return delegate().getBigDecimal(index);
    }

    @Override
    default BigDecimal getBigDecimal(String label) throws SQLException {
        return delegate().getBigDecimal(label);
    }

    @Override
    default Ref getRef(int index) throws SQLException {
        return delegate().getRef(index);
    }

    @Override
    default @Nullable Blob getBlob(int index) throws SQLException {
        return delegate().getBlob(index);
    }

    @Override
    default @Nullable Clob getClob(int index) throws SQLException {
        return delegate().getClob(index);
    }

    @Override
    default Array getArray(int index) throws SQLException {
        return delegate().getArray(index);
    }

    @Override
    default Ref getRef(String label) throws SQLException {
        return delegate().getRef(label);
    }

    @Override
    default @Nullable Blob getBlob(String label) throws SQLException {
        return delegate().getBlob(label);
    }

    @Override
    default @Nullable Clob getClob(String label) throws SQLException {
        return delegate().getClob(label);
    }

    @Override
    default Array getArray(String label) throws SQLException {
        return delegate().getArray(label);
    }

    @Override
    default Date getDate(int index, Calendar calendar) throws SQLException {
        return delegate().getDate(index, calendar);
    }

    @Override
    default Date getDate(String label, Calendar calendar) throws SQLException {
        return delegate().getDate(label, calendar);
    }

    @Override
    default Time getTime(int index, Calendar calendar) throws SQLException {
        return delegate().getTime(index, calendar);
    }

    @Override
    default Time getTime(String label, Calendar calendar) throws SQLException {
        return delegate().getTime(label, calendar);
    }

    @Override
    default Timestamp getTimestamp(int index, Calendar calendar) throws SQLException {
        return delegate().getTimestamp(index, calendar);
    }

    @Override
    default Timestamp getTimestamp(String label, Calendar calendar) throws SQLException {
        return delegate().getTimestamp(label, calendar);
    }

    @Override
    default URL getURL(int index) throws SQLException {
        return delegate().getURL(index);
    }

    @Override
    default URL getURL(String label) throws SQLException {
        return delegate().getURL(label);
    }

    @Override
    default RowId getRowId(int index) throws SQLException {
        return delegate().getRowId(index);
    }

    @Override
    default RowId getRowId(String label) throws SQLException {
        return delegate().getRowId(label);
    }

    @Override
    default @Nullable NClob getNClob(int index) throws SQLException {
        return delegate().getNClob(index);
    }

    @Override
    default @Nullable NClob getNClob(String label) throws SQLException {
        return delegate().getNClob(label);
    }

    @Override
    default SQLXML getSQLXML(int index) throws SQLException {
        return delegate().getSQLXML(index);
    }

    @Override
    default SQLXML getSQLXML(String label) throws SQLException {
        return delegate().getSQLXML(label);
    }

    @Override
    default String getNString(int index) throws SQLException {
        return delegate().getNString(index);
    }

    @Override
    default String getNString(String label) throws SQLException {
        return delegate().getNString(label);
    }

    @Override
    default Reader getNCharacterStream(int index) throws SQLException {
        return delegate().getNCharacterStream(index);
    }

    @Override
    default Reader getNCharacterStream(String label) throws SQLException {
        return delegate().getNCharacterStream(label);
    }
}

package io.nemcon.xa.conformance;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.testkit.Lie;
import io.nemcon.xa.vendor.LyingVendor;
import io.nemcon.xa.vendor.VendorAdapter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A database through its driver's XADataSource, which is a DBA's only way to prepared branches too. */
abstract class VendorConformance implements ConformanceDatabase {

    private final List<XAConnection> foreign = new ArrayList<>();

    /** The driver's own object, for the database with this URL. */
    abstract XADataSource driver(String url);

    @Override
    public NemconDataSourceBuilder connectTo(NemconDataSourceBuilder source, String url) {
        return source.xaDataSource(driver(url)).user(user()).password(password());
    }

    @Override
    public DatabaseAdapter adapter(AdapterSettings settings) {
        return new VendorAdapter(driver(settings.url()));
    }

    @Override
    public DataSource lying(AdapterSettings settings, Lie lie) {
        return LyingVendor.dataSource(settings, driver(settings.url()), lie);
    }

    @Override
    public String commandText(StruckCommand moment) {
        return switch (moment) {
            case PREPARE -> "prepare";
            case COMMIT_PREPARED -> "commit";
            case ROLLBACK_PREPARED, ROLLBACK -> "rollback";
            case COMMIT_ONE_PHASE -> "commit one";
        };
    }

    @Override
    public List<Exception> itsOwnErrors() {
        return List.of(
                new XAException(XAException.XAER_RMERR), new XAException(XAException.XAER_NOTA), new XAException(999));
    }

    @Override
    public boolean decides() {
        return false;
    }

    // ---- prepared branches

    @Override
    public String nameOf(BranchId branch) {
        return branch.toString();
    }

    private static String nameOf(Xid xid) {
        BranchId branch = BranchId.fromBytes(xid.getFormatId(), xid.getGlobalTransactionId(), xid.getBranchQualifier());
        HexFormat hex = HexFormat.of();
        return branch != null
                ? branch.toString()
                : Integer.toHexString(xid.getFormatId()) + ":" + hex.formatHex(xid.getGlobalTransactionId()) + ":"
                        + hex.formatHex(xid.getBranchQualifier());
    }

    /** What a DBA does through the driver. */
    interface Deed<T> {
        T on(XAResource resource) throws XAException;
    }

    private <T> T asDba(Deed<T> deed) throws SQLException {
        XAConnection connection = driver(url()).getXAConnection(user(), password());
        try {
            return deed.on(connection.getXAResource());
        } catch (XAException e) {
            throw new SQLException("code " + e.errorCode + ": " + e.getMessage(), e);
        } finally {
            connection.close();
        }
    }

    /** Whether a branch that the driver lists is prepared at this moment. */
    boolean isPrepared(Xid xid) {
        return true;
    }

    private Map<String, Xid> listed(XAResource resource) throws XAException {
        Map<String, Xid> found = new LinkedHashMap<>();
        for (Xid xid : resource.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN)) {
            if (isPrepared(xid)) {
                found.put(nameOf(xid), xid);
            }
        }
        return found;
    }

    @Override
    public List<String> prepared() throws SQLException {
        return asDba(resource -> List.copyOf(listed(resource).keySet()));
    }

    @Override
    public void commitPrepared(String name) throws SQLException {
        asDba(resource -> {
            resource.commit(listed(resource).get(name), false);
            return name;
        });
    }

    @Override
    public void rollbackPrepared(String name) throws SQLException {
        asDba(resource -> {
            resource.rollback(listed(resource).get(name));
            return name;
        });
    }

    private record Foreign(int getFormatId, byte[] getGlobalTransactionId, byte[] getBranchQualifier) implements Xid {}

    @Override
    public String prepareForeign(int formatId, byte[] gtrid, byte[] bqual, String statement) throws SQLException {
        Xid xid = new Foreign(formatId, gtrid, bqual);
        XAConnection connection = driver(url()).getXAConnection(user(), password());
        foreign.add(connection);
        try {
            Connection handle = connection.getConnection();
            connection.getXAResource().start(xid, XAResource.TMNOFLAGS);
            handle.createStatement().execute(statement);
            connection.getXAResource().end(xid, XAResource.TMSUCCESS);
            connection.getXAResource().prepare(xid);
            return nameOf(xid);
        } catch (XAException e) {
            throw new SQLException("code " + e.errorCode + ": " + e.getMessage(), e);
        }
    }

    /** Rolls back all that is prepared, and closes the connections of foreign branches. */
    final void endAllPrepared() throws SQLException {
        asDba(resource -> {
            for (Xid xid : listed(resource).values()) {
                resource.rollback(xid);
            }
            return "";
        });
        for (XAConnection connection : foreign) {
            connection.close();
        }
        foreign.clear();
    }
}

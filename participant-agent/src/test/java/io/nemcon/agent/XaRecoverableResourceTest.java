package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.ArgumentMatchers.same;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.recovery.Listed;
import java.sql.Connection;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;

/** An XA driver as recovery meets it: what it lists, repeats, refuses and loses. */
class XaRecoverableResourceTest {

    private static final BranchId BRANCH =
            BranchId.of(new Gtrid(new GroupId(-7), 1, new SessionId(4096), 9), new ResourceName("queue"), 0);

    private static final Xid OURS =
            new DriverXid(Gtrid.FORMAT_ID, BRANCH.gtrid().toBytes(), BRANCH.bqual());

    private final XAResource driver = mock(XAResource.class);
    private int sessionsOpened;
    private final XaRecoverableResource resource = new XaRecoverableResource("queue", () -> {
        sessionsOpened++;
        return new XaRecoverableResource.XaSession() {
            @Override
            public XAResource resource() {
                return driver;
            }

            @Override
            public void close() {}
        };
    });

    private void driverLists(Xid xid) throws XAException {
        when(driver.recover(anyInt())).thenReturn(new Xid[0]);
        when(driver.recover(XAResource.TMSTARTRSCAN)).thenReturn(new Xid[] {xid});
    }

    /** Every byte of an xid comes back, and the driver is given its own xid object again. */
    @Test
    void ourBranchesAreReadBackFromTheDriversOwnXids() throws Exception {
        driverLists(OURS);
        List<Listed> listed = resource.prepared();
        assertThat(listed).extracting(Listed::branch).containsExactly(BRANCH);
        assertThat(resource.commit(listed.get(0))).isEmpty();
        verify(driver).commit(same(OURS), eq(false));
        verify(driver, never()).rollback(any());
    }

    /** A foreign one is listed without a branch id, so nobody ends it. */
    @Test
    void aForeignXidIsListedAsForeign() throws Exception {
        driverLists(new DriverXid(131077, new byte[] {0, 1, -1}, new byte[] {2}));
        assertThat(resource.prepared()).containsExactly(new Listed(null, "20005:0001ff:02", 0));
    }

    /** A driver that answers every round with the same list (Oracle 8) ends the scan by that. */
    @Test
    void aDriverThatRepeatsItselfEndsTheScan() throws Exception {
        driverLists(OURS);
        when(driver.recover(XAResource.TMNOFLAGS)).thenReturn(new Xid[] {OURS});
        assertThat(resource.prepared()).hasSize(1);
    }

    /** An error code is passed on as words, and is neither done nor failed. */
    @Test
    void anErrorCodeIsWordsThatProveNothing() throws Exception {
        driverLists(OURS);
        doThrow(new XAException(XAException.XAER_RMERR)).when(driver).rollback(OURS);
        assertThat(resource.rollback(resource.prepared().get(0))).contains("XA error code -3");
    }

    @Test
    void aLostConnectionIsOpenedAnew() throws Exception {
        driverLists(OURS);
        Listed branch = resource.prepared().get(0);
        doThrow(new XAException(XAException.XAER_RMFAIL))
                .doNothing()
                .when(driver)
                .commit(OURS, false);
        assertThatThrownBy(() -> resource.commit(branch)).isInstanceOf(ResourceUnreachableException.class);
        assertThat(resource.commit(branch)).isEmpty();
        assertThat(sessionsOpened).isEqualTo(2);
    }

    private record DriverXid(int formatId, byte[] gtrid, byte[] bqual) implements Xid {
        @Override
        public int getFormatId() {
            return formatId;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return gtrid;
        }

        @Override
        public byte[] getBranchQualifier() {
            return bqual;
        }
    }

    private Connection scanThroughADataSource(Connection handle) throws Exception {
        XAConnection connection = mock(XAConnection.class);
        when(connection.getConnection()).thenReturn(handle);
        when(connection.getXAResource()).thenReturn(driver);
        XADataSource source = mock(XADataSource.class);
        when(source.getXAConnection()).thenReturn(connection);
        driverLists(OURS);
        assertThat(XaRecoverableResource.of("queue", source).prepared()).hasSize(1);
        return handle;
    }

    @Test
    void theConnectionOfADataSourceGetsANetworkTimeout() throws Exception {
        verify(scanThroughADataSource(mock(Connection.class))).setNetworkTimeout(any(), eq(30_000));
    }

    @Test
    void aDriverWithoutNetworkTimeoutsIsScannedAllTheSame() throws Exception {
        Connection handle = mock(Connection.class);
        when(handle.getNetworkTimeout()).thenThrow(new SQLFeatureNotSupportedException());

        verify(scanThroughADataSource(handle), never()).close();
    }
}

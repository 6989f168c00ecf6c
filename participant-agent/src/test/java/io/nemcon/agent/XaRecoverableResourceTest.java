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
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.junit.jupiter.api.Test;

/**
 * Tests recovery against a mocked XA driver that lists branches, repeats its results, returns errors and loses its
 * connection.
 */
class XaRecoverableResourceTest {

    private static final BranchId BRANCH =
            BranchId.of(new Gtrid(new GroupId(-7), 1, new SessionId(4096), 9), new ResourceName("queue"), 0);

    private static final Xid NEMCON_XID =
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

    private void stubRecoverToReturn(Xid xid) throws XAException {
        when(driver.recover(anyInt())).thenReturn(new Xid[0]);
        when(driver.recover(XAResource.TMSTARTRSCAN)).thenReturn(new Xid[] {xid});
    }

    /** The branch id is restored exactly from the Xid's bytes, and the commit receives the driver's own Xid object. */
    @Test
    void recoveredBranchIsParsedAndCommittedWithDriversOwnXid() throws Exception {
        stubRecoverToReturn(NEMCON_XID);
        List<Listed> listed = resource.prepared();
        assertThat(listed).extracting(Listed::branch).containsExactly(BRANCH);
        assertThat(resource.commit(listed.get(0))).isEmpty();
        verify(driver).commit(same(NEMCON_XID), eq(false));
        verify(driver, never()).rollback(any());
    }

    /** A foreign Xid is listed without a branch id, so the agent never commits it or rolls it back. */
    @Test
    void aForeignXidIsListedAsForeign() throws Exception {
        stubRecoverToReturn(new DriverXid(131077, new byte[] {0, 1, -1}, new byte[] {2}));
        assertThat(resource.prepared()).containsExactly(new Listed(null, "20005:0001ff:02", 0));
    }

    /** Some drivers, such as Oracle 8, return the same list from every call of {@code recover}. */
    @Test
    void scanEndsWhenDriverReturnsSameXidsAgain() throws Exception {
        stubRecoverToReturn(NEMCON_XID);
        when(driver.recover(XAResource.TMNOFLAGS)).thenReturn(new Xid[] {NEMCON_XID});
        assertThat(resource.prepared()).hasSize(1);
    }

    /** An error code is only passed on as a message, because it proves neither success nor failure. */
    @Test
    void xaErrorCodeFromRollbackIsReturnedAsMessage() throws Exception {
        stubRecoverToReturn(NEMCON_XID);
        doThrow(new XAException(XAException.XAER_RMERR)).when(driver).rollback(NEMCON_XID);
        assertThat(resource.rollback(resource.prepared().get(0))).contains("XA error code -3");
    }

    @Test
    void connectionIsReopenedAfterXaerRmfail() throws Exception {
        stubRecoverToReturn(NEMCON_XID);
        Listed branch = resource.prepared().get(0);
        doThrow(new XAException(XAException.XAER_RMFAIL))
                .doNothing()
                .when(driver)
                .commit(NEMCON_XID, false);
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
        stubRecoverToReturn(NEMCON_XID);
        assertThat(XaRecoverableResource.of("queue", source).prepared()).hasSize(1);
        return handle;
    }

    @Test
    void aCallThatNoTimeoutOfTheDriverReachesIsGivenUpAndItsConnectionReplaced() throws Exception {
        CountDownLatch answer = new CountDownLatch(1);
        XAResource silent = mock(XAResource.class);
        when(silent.recover(XAResource.TMSTARTRSCAN)).thenAnswer(_ -> {
            answer.await();
            return new Xid[0];
        });
        XAConnection connection = mock(XAConnection.class);
        when(connection.getConnection()).thenReturn(mock(Connection.class));
        when(connection.getXAResource()).thenReturn(silent, driver);
        XADataSource source = mock(XADataSource.class);
        when(source.getXAConnection()).thenReturn(connection);
        stubRecoverToReturn(NEMCON_XID);
        XaRecoverableResource limited = XaRecoverableResource.of("queue", source, Duration.ofSeconds(1));

        assertThatThrownBy(limited::prepared).hasStackTraceContaining("XA recover was not answered within 1");

        assertThat(limited.prepared()).hasSize(1);
        answer.countDown();
    }

    @Test
    void theConnectionOfADataSourceGetsANetworkTimeout() throws Exception {
        verify(scanThroughADataSource(mock(Connection.class))).setNetworkTimeout(any(), eq(30_000));
    }

    @Test
    void scanSucceedsIfDriverDoesNotSupportNetworkTimeouts() throws Exception {
        Connection handle = mock(Connection.class);
        when(handle.getNetworkTimeout()).thenThrow(new SQLFeatureNotSupportedException());

        verify(scanThroughADataSource(handle), never()).close();
    }
}

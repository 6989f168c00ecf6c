package io.nemcon.agent.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.atLeast;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import java.sql.Connection;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.InOrder;

class LimitedConnectionTest {

    private final Connection connection = mock(Connection.class);
    private final DataSource database = mock(DataSource.class);

    @BeforeEach
    void connect() throws Exception {
        when(database.getConnection()).thenReturn(connection);
    }

    @Test
    void waitsNoLongerThanAMinuteAndIsGivenBackAsItWas() throws Exception {
        try (LimitedConnection limited = new LimitedConnection(database)) {
            assertThat(limited.get()).isSameAs(connection);
            verify(connection).setNetworkTimeout(any(), eq(LimitedConnection.ANSWER_MS));
            verify(connection, never()).setNetworkTimeout(any(), eq(0));
        }
        InOrder order = inOrder(connection);
        order.verify(connection).setNetworkTimeout(any(), eq(0));
        order.verify(connection).close();
        verifyNothingElseChanged();
    }

    @Test
    void aStricterLimitStays() throws Exception {
        when(connection.getNetworkTimeout()).thenReturn(5_000);
        try (LimitedConnection limited = new LimitedConnection(database)) {
            assertThat(limited.get().getNetworkTimeout()).isEqualTo(5_000);
        }
        verify(connection).close();
        verifyNothingElseChanged();
    }

    private void verifyNothingElseChanged() throws Exception {
        verify(connection, atLeast(0)).getNetworkTimeout();
        verify(connection, atLeast(0)).isWrapperFor(any());
        verifyNoMoreInteractions(connection);
    }
}

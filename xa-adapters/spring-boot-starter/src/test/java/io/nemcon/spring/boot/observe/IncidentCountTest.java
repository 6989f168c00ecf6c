package io.nemcon.spring.boot.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import io.nemcon.client.AgentPort;
import io.nemcon.client.Nemcon;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class IncidentCountTest {

    @Test
    void theCountIsUnknownIfTheGroupRefusesTheQuery() {
        Nemcon nemcon = mock(Nemcon.class, RETURNS_DEEP_STUBS);
        when(nemcon.agentPort().query(any()))
                .thenReturn(CompletableFuture.failedFuture(new IllegalStateException("this role may not ask")));

        double open = new IncidentCount(nemcon).open();

        assertThat(open).isNaN();
    }

    @Test
    void aGroupIsAskedOnlyWhatAnApplicationMayAsk() {
        Nemcon nemcon = mock(Nemcon.class, RETURNS_DEEP_STUBS);
        AgentPort port = nemcon.agentPort();
        Answer status = new Answer.Status(new GroupId(1), 1, 1, 1, 1, 0, 0, 3, List.of());
        when(port.query(new Query.Status())).thenReturn(CompletableFuture.completedFuture(status));

        double open = new IncidentCount(nemcon).open();

        verify(port, never()).query(any(Query.Incidents.class));
        assertThat(open).isEqualTo(3);
    }
}

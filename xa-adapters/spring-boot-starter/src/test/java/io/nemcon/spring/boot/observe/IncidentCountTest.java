package io.nemcon.spring.boot.observe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.nemcon.client.Nemcon;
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
}

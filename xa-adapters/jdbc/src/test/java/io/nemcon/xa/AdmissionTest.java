package io.nemcon.xa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.nemcon.core.id.ResourceName;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class AdmissionTest {

    private static final String URL = "jdbc:h2:mem:admission";

    private final AdaptedDatabase database = mock(AdaptedDatabase.class);
    private final RecoveryRegistrar group = mock(RecoveryRegistrar.class);
    private final AtomicBoolean suspended = new AtomicBoolean();

    @Test
    void aConnectionIsRefusedIfAnotherThreadFindsALossDuringItsCheck() throws Exception {
        when(group.otherDatabase(any())).thenReturn("");
        when(group.refusal(any(), any(), any())).thenAnswer(call -> suspended.get() ? "it is suspended" : "");
        Duration timeout = Duration.ofSeconds(5);
        AdapterSettings settings =
                new AdapterSettings(new ResourceName("orders"), URL, null, null, Map.of(), timeout, timeout, false);
        try (Connection first = DriverManager.getConnection(URL);
                Connection second = DriverManager.getConnection(URL)) {
            Admission admission = Admission.of(settings, database, group, first);
            assertThat(admission.check(first)).isTrue();

            // The other thread opens the incident, and then forgets the commits that showed the loss.
            doAnswer(call -> {
                        if (!suspended.getAndSet(true)) {
                            admission.checkAgain();
                            admission.commits().forget();
                        }
                        return null;
                    })
                    .when(database)
                    .beforeOwnTransactions(second);

            assertThatThrownBy(() -> admission.check(second)).hasMessage("it is suspended");
        }
    }
}

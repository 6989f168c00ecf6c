package io.nemcon.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.harness.CommandRun;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Runs one cell of the crash matrix for each kind of extra participant. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class ParticipantMatrixIT {

    private final CommandRun torture = new CommandRun(() -> new CommandLine(new TortureCommand()));

    @ParameterizedTest
    @CsvSource({
        "messages, CLIENT_ONE_PHASE_COMMITTED/crash/sender/auto",
        "outbox, DELIVERY_SENT/crash/deliverer/auto",
        "kafka, KAFKA_MARKER_READ/crash/deliverer/auto",
        "xa, CLIENT_PREPARED/crash/app/auto",
        "services, CLIENT_VOTED/crash/called/group"
    })
    void databaseAndExtraParticipantAgreeAfterRecoveryFromKilledProcess(String participantKind, String cell) {
        assertThat(torture.expect(0, "--matrix", "--beside", participantKind, "--json", "--cells", cell))
                .contains("{\"cells\":1,\"passed\":1,");
    }
}

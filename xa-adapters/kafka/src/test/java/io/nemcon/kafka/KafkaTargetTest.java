package io.nemcon.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.agent.outbox.OutboxMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a target does while no broker answers: it refuses wrong settings at once, and blocks nobody. */
class KafkaTargetTest {

    private static KafkaTarget target(Map<String, String> more) throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Map<String, String> settings = new HashMap<>(more);
            settings.put("bootstrap.servers", "127.0.0.1:" + silent.getLocalPort());
            return KafkaTarget.of(settings);
        }
    }

    @Test
    void aMissingTrustStoreIsNamed(@TempDir Path folder) {
        String missing = folder.resolve("none.p12").toString();

        assertThatThrownBy(() -> target(Map.of("security.protocol", "SSL", "ssl.truststore.location", missing)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("NoSuchFileException: " + missing);
    }

    @Test
    void kafkasOwnTransactionsAreRefused() {
        assertThatThrownBy(() -> target(Map.of("transactional.id", "shop")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("transactional.id");
    }

    @Test
    void timeoutsThatContradictEachOtherAreRefused() {
        assertThatThrownBy(() -> target(Map.of("request.timeout.ms", "60000", "delivery.timeout.ms", "30000")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("delivery.timeout.ms");
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theOtherTimeoutsGrowWithALongRequestTimeout() throws IOException {
        try (KafkaTarget target = target(Map.of("request.timeout.ms", "300000", "linger.ms", "5"))) {
            assertThat(target.timeout()).isGreaterThan(Duration.ofMinutes(5));
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void theCallerDoesNotWaitForATopicThatIsUnknown() throws Exception {
        OutboxMessage message = new OutboxMessage("id", "missing", null, null, Map.of(), Instant.EPOCH);
        CompletableFuture<?> arrived;
        try (KafkaTarget target = target(Map.of("max.block.ms", "300000"))) {
            arrived = target.begin(message).toCompletableFuture();
            assertThat(arrived).isNotDone();
        }

        assertThat(arrived).failsWithin(Duration.ofSeconds(30)).withThrowableOfType(ExecutionException.class);
    }
}

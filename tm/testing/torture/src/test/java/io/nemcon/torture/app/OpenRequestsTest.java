package io.nemcon.torture.app;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OpenRequestsTest {

    @Test
    void aRequestAfterATimeoutCountsFromTheFirstOneUntilTheLockIsGranted() {
        OpenRequests requests = new OpenRequests();
        requests.ask("a", 10);

        assertThat(requests.ask("a", 20)).isEqualTo(10);
        assertThat(requests.ask("b", 25)).isEqualTo(25);
        requests.granted("a");
        assertThat(requests.ask("a", 30)).isEqualTo(30);
    }
}

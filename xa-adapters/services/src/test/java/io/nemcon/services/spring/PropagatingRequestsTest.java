package io.nemcon.services.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.services.CalledServices;
import io.nemcon.services.testkit.ClosingServer;
import io.nemcon.services.testkit.OneLedger;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import org.springframework.web.client.RestTemplate;

class PropagatingRequestsTest extends OneLedger {

    private final PropagatingRequests propagating = new PropagatingRequests(CalledServices.named(NEMCON, "stock"));
    private String header;

    /** A network that loses every request. */
    private final ClientHttpRequestInterceptor network = (request, body, next) -> {
        header = request.getHeaders().getFirst("nemcon-tx");
        throw new IOException("no answer");
    };

    @Test
    void aRestClientSendsTheTransactionAndIfNoAnswerComesItRollsBack() throws Exception {
        RestClient http = RestClient.builder()
                .requestInterceptor(propagating)
                .requestInterceptor(network)
                .build();
        assertThatThrownBy(() -> http.get().uri("http://stock/take").retrieve().toBodilessEntity())
                .isInstanceOf(ResourceAccessException.class);
        assertThat(header).contains(transactionId);
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aRestTemplateSendsNothingToOthers() throws Exception {
        RestTemplate http = new RestTemplate();
        http.getInterceptors().add(propagating);
        http.getInterceptors().add(network);
        assertThatThrownBy(() -> http.getForObject("http://weather/today", String.class))
                .isInstanceOf(ResourceAccessException.class);
        assertThat(header).isNull();
        assertThat(rollsBack()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"404, false", "502, true", "503, true", "504, true"})
    void aStatusThatAProxySendsForALostAnswerRollsBack(int status, boolean rollsBack) throws Exception {
        RestClient http = RestClient.builder()
                .requestFactory(new JdkClientHttpRequestFactory())
                .requestInterceptor(new PropagatingRequests(CalledServices.all(NEMCON)))
                .build();
        try (ClosingServer server = new ClosingServer("HTTP/1.1 " + status + " No\r\nContent-Length: 0\r\n\r\n")) {
            assertThatThrownBy(() -> http.get().uri(server.address()).retrieve().toBodilessEntity())
                    .hasMessageContaining(String.valueOf(status));
        }
        assertThat(rollsBack()).isEqualTo(rollsBack);
    }

    @Test
    void halfAnAnswerRollsBack() throws Exception {
        RestClient http = RestClient.builder()
                .requestInterceptor(new PropagatingRequests(CalledServices.all(NEMCON)))
                .build();
        try (ClosingServer server = new ClosingServer(ClosingServer.HALF)) {
            assertThatThrownBy(() -> http.get().uri(server.address()).retrieve().body(String.class))
                    .isInstanceOf(RestClientException.class);
        }
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void theJdksClientFollowsNoRedirectWithTheTransaction() throws Exception {
        RestTemplate http = new RestTemplate(new JdkClientHttpRequestFactory());
        http.getInterceptors().add(new PropagatingRequests(CalledServices.all(NEMCON)));
        try (ClosingServer elsewhere = new ClosingServer(ClosingServer.HALF);
                ClosingServer server = elsewhere.redirecting()) {
            assertThat(http.getForEntity(server.address(), String.class).getStatusCode())
                    .isEqualTo(HttpStatus.FOUND);
            assertThat(elsewhere.requests()).isZero();
        }
    }
}

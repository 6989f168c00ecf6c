package io.nemcon.services.feign;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import feign.Feign;
import feign.FeignException;
import feign.RequestLine;
import feign.Response;
import io.nemcon.services.CalledServices;
import io.nemcon.services.testkit.ClosingServer;
import io.nemcon.services.testkit.OneLedger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

class PropagatingFeignTest extends OneLedger {

    private interface Stock {
        @RequestLine("POST /take")
        void take();

        @RequestLine("POST /take")
        String takeAndTell();

        @RequestLine("GET /pieces")
        String look();
    }

    private final List<Collection<String>> headers = new ArrayList<>();
    private boolean answers = true;

    private Stock at(String address) {
        return Feign.builder()
                .client((request, options) -> {
                    headers.add(request.headers().getOrDefault("nemcon-tx", List.of()));
                    if (!answers) {
                        throw new IOException("no answer");
                    }
                    return Response.builder()
                            .status(200)
                            .request(request)
                            .headers(java.util.Map.of())
                            .build();
                })
                .addCapability(new PropagatingFeign(CalledServices.named(NEMCON, "stock")))
                .target(Stock.class, address);
    }

    @Test
    void onlyTheServiceThatIsNamedGetsTheTransaction() throws Exception {
        at("http://stock").take();
        at("http://elsewhere").take();
        assertThat(headers).hasSize(2).last().isEqualTo(List.of());
        assertThat(headers.get(0)).singleElement().asString().contains(transactionId);
        assertThat(rollsBack()).isFalse();
    }

    /** Feign repeats them up to five times if it is not told otherwise. */
    @Test
    void aRequestWithoutAnAnswerIsNotRepeated() throws Exception {
        answers = false;
        assertThatThrownBy(at("http://stock")::take).hasMessageContaining("can only roll back");
        assertThat(headers).hasSize(1);
        assertThat(rollsBack()).isTrue();
    }

    /** Feign repeats a request after this answer, with a new number. */
    @Test
    void aRequestThatAProxyAsksToRepeatIsNotRepeated() throws Exception {
        try (ClosingServer server =
                new ClosingServer("HTTP/1.1 503 No\r\nRetry-After: 0\r\nContent-Length: 0\r\n\r\n")) {
            assertThatThrownBy(withTheJdk(server)::look).hasMessageContaining("can only roll back");
            assertThat(server.requests()).isOne();
        }
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void halfAnAnswerRollsBack() throws Exception {
        try (ClosingServer server = new ClosingServer(ClosingServer.HALF)) {
            assertThatThrownBy(withTheJdk(server)::takeAndTell).isInstanceOf(FeignException.class);
        }
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aRedirectIsNotFollowedForItMayLeadToAServiceThatIsNotNamed() throws Exception {
        try (ClosingServer elsewhere = new ClosingServer(ClosingServer.HALF);
                ClosingServer server = elsewhere.redirecting()) {
            assertThatThrownBy(withTheJdk(server)::look).hasMessageContaining("[302 Found]");
            assertThat(elsewhere.requests()).isZero();
        }
    }

    private static Stock withTheJdk(ClosingServer server) {
        return Feign.builder()
                .addCapability(new PropagatingFeign(CalledServices.all(NEMCON)))
                .target(Stock.class, server.address());
    }
}

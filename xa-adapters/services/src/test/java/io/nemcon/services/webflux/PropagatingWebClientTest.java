package io.nemcon.services.webflux;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.services.CalledServices;
import io.nemcon.services.testkit.OneLedger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.http.HttpStatus;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.WebClient;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class PropagatingWebClientTest extends OneLedger {

    private final List<String> headers = new ArrayList<>();
    private Mono<ClientResponse> answer =
            Mono.just(ClientResponse.create(HttpStatus.OK).build());

    private final WebClient http = WebClient.builder()
            .apply(new PropagatingWebClient(CalledServices.named(NEMCON, "stock")))
            .exchangeFunction(request -> {
                headers.add(request.headers().getFirst("nemcon-tx"));
                return answer;
            })
            .build();

    private Mono<?> call(String address) {
        return http.get().uri(address).retrieve().toBodilessEntity();
    }

    @Test
    void theTransactionIsThatOfTheThreadThatMakesTheCallWhicheverSendsIt() throws Exception {
        Mono<?> call = call("http://stock/take");
        call.subscribeOn(Schedulers.boundedElastic()).block();
        call("http://weather/today").block();
        assertThat(headers).hasSize(2).last().isNull();
        assertThat(headers.get(0)).contains(transactionId);
        assertThat(rollsBack()).isFalse();
    }

    @Test
    void aCallThatIsSubscribedToAfterTheCommitIsRefused() throws Exception {
        Mono<?> call = call("http://stock/take");
        NEMCON.userTransaction().commit();
        assertThatThrownBy(call::block)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("wait for the answer before the commit");
        assertThat(headers).isEmpty();
    }

    @Test
    void oneThatFailedIsNotRepeated() throws Exception {
        answer = Mono.error(new IOException("reset"));
        assertThatThrownBy(() -> call("http://stock/take").retry(3).block()).hasMessageContaining("can only roll back");
        assertThat(headers).hasSize(1);
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void oneThatAProxyAnswersForIsNotRepeated() throws Exception {
        answer = Mono.just(ClientResponse.create(HttpStatus.BAD_GATEWAY).build());
        assertThatThrownBy(() -> call("http://stock/take").retry(3).block()).hasMessageContaining("can only roll back");
        assertThat(headers).hasSize(1);
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void oneThatIsGivenUpRollsBack() throws Exception {
        answer = Mono.never();
        call("http://stock/take").subscribe().dispose();
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void oneThatHasNoAnswerAtTheCommitRollsBack() throws Exception {
        answer = Mono.never();
        call("http://stock/take").subscribe();
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void halfAnAnswerRollsBack() throws Exception {
        answer = Mono.just(ClientResponse.create(HttpStatus.OK)
                .body(Flux.error(new IOException("reset")))
                .build());
        assertThatThrownBy(() -> http.get()
                        .uri("http://stock/take")
                        .retrieve()
                        .bodyToMono(String.class)
                        .block())
                .hasMessageContaining("reset");
        assertThat(rollsBack()).isTrue();
    }

    /** Reactor Netty does so when a connection is reset. */
    @Test
    void oneThatTheHttpLibraryRepeatsIsRefused() throws Exception {
        WebClient repeating = http.mutate()
                .exchangeFunction(request -> request.body()
                        .insert(null, null)
                        .then(Mono.defer(() -> request.body().insert(null, null)))
                        .then(answer))
                .build();
        assertThatThrownBy(() -> repeating
                        .post()
                        .uri("http://stock/take")
                        .body((output, context) -> Mono.empty())
                        .retrieve()
                        .toBodilessEntity()
                        .block())
                .hasMessageContaining("POST http://stock/take is repeated or redirected");
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void theApplicationsOwnDefaultRequestChangesNothing() {
        WebClient own = http.mutate()
                .defaultRequest(request -> request.header("shop", "42"))
                .build();
        own.get().uri("http://stock/take").retrieve().toBodilessEntity().block();
        assertThat(headers).singleElement().asString().contains(transactionId);
    }
}

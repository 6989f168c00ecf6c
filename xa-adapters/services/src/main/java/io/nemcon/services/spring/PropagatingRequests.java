package io.nemcon.services.spring;

import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.CalledServices;
import io.nemcon.services.CarriedTransaction;
import io.nemcon.services.internal.WatchedAnswer;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpRequest;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpRequestExecution;
import org.springframework.http.client.ClientHttpRequestInterceptor;
import org.springframework.http.client.ClientHttpResponse;

/**
 * Sends the calling thread's transaction with the requests of a {@code RestClient} or {@code RestTemplate}, in the
 * header {@value TransactionContext#HEADER}. If a request gets no answer, half of one, or the status 502, 503 or 504,
 * the transaction can only roll back. If the HTTP library below repeats a request, the service refuses the repeat.
 *
 * <pre>{@code
 * RestClient http = RestClient.builder()
 *         .requestInterceptor(new PropagatingRequests(CalledServices.named(nemcon, "stock.internal")))
 *         .build();
 * }</pre>
 *
 * <p>Add it after interceptors that repeat requests: it has to see each of them. Give the client a request factory that
 * follows no redirects, such as a new {@code JdkClientHttpRequestFactory}, because others take the header to any host.
 * The starter takes care of the factories that Spring Boot builds.
 */
public final class PropagatingRequests implements ClientHttpRequestInterceptor {

    private final CalledServices called;

    public PropagatingRequests(CalledServices called) {
        this.called = called;
    }

    @Override
    public ClientHttpResponse intercept(HttpRequest request, byte[] body, ClientHttpRequestExecution execution)
            throws IOException {
        CarriedTransaction carried = called.carriedTo(request.getURI());
        if (carried == null) {
            return execution.execute(request, body);
        }
        carried.forEachHeader(request.getHeaders()::set);
        String call = request.getMethod() + " " + request.getURI();
        try {
            ClientHttpResponse answer = execution.execute(request, body);
            int status = statusOf(answer);
            carried.answered(
                    request.getMethod().name(),
                    request.getURI(),
                    status,
                    answer.getHeaders().getFirst(Receipt.HEADER));
            return new Answer(answer, failure -> carried.failed(call, failure));
        } catch (IOException | RuntimeException failed) {
            carried.failed(call, failed);
            throw failed;
        }
    }

    /** Some clients wait for the answer only here. */
    private static int statusOf(ClientHttpResponse answer) throws IOException {
        try {
            return answer.getStatusCode().value();
        } catch (IOException | RuntimeException failed) {
            answer.close();
            throw failed;
        }
    }

    /** An answer whose body may still break off. */
    private record Answer(ClientHttpResponse answer, Consumer<IOException> onFailure) implements ClientHttpResponse {

        @Override
        public HttpStatusCode getStatusCode() throws IOException {
            return answer.getStatusCode();
        }

        @Override
        public String getStatusText() throws IOException {
            return answer.getStatusText();
        }

        @Override
        public HttpHeaders getHeaders() {
            return answer.getHeaders();
        }

        @Override
        public InputStream getBody() throws IOException {
            return new WatchedAnswer(answer.getBody(), onFailure);
        }

        @Override
        public void close() {
            answer.close();
        }
    }
}

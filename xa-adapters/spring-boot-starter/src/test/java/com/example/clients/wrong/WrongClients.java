package com.example.clients.wrong;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import org.springframework.http.HttpMethod;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** Sends requests through clients of its own. Its methods are only read, and never run. */
public class WrongClients {
    private final RestClient client = RestClient.create();
    private final Gateway gateway = new Gateway();

    /** Is called in a transaction, and has none of its own. */
    public static class Gateway {
        private final HttpClient http = HttpClient.newHttpClient();

        public void charge(URI address) throws IOException, InterruptedException {
            http.send(
                    HttpRequest.newBuilder(address)
                            .POST(HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
        }
    }

    @Transactional
    public void templateInMethod(URI address) {
        new RestTemplate().exchange(address, HttpMethod.PUT, null, Void.class);
    }

    @Transactional
    public void clientInHelper(List<URI> addresses) {
        addresses.forEach(address -> post(address));
    }

    @Transactional
    public void webClient(URI address) {
        WebClient.create().delete().uri(address).retrieve().toBodilessEntity().block();
    }

    @Transactional
    public void otherClass(URI address) throws IOException, InterruptedException {
        gateway.charge(address);
    }

    @Transactional
    public void onlyReads(URI address) {
        client.get().uri(address).retrieve().toBodilessEntity();
    }

    @Transactional(readOnly = true)
    public void inReadOnlyTransaction(URI address) {
        post(address);
    }

    public void withoutTransaction(URI address) {
        post(address);
    }

    @Transactional
    public void afterTheCommit(URI address) {
        Runnable send = () -> post(address);
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                send.run();
                post(address);
            }
        });
    }

    private void post(URI address) {
        client.post().uri(address).retrieve().toBodilessEntity();
    }
}

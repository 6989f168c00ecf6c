package com.example.clients.watched;

import org.springframework.web.client.RestTemplate;

/** Creates its own template, and is declared as a lazy or a prototype bean. */
public class LateClients {
    private final RestTemplate template = new RestTemplate();

    public void delete(String address) {
        template.delete(address);
    }
}

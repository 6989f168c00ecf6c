package io.nemcon.spring.boot.services;

import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;

/**
 * Refuses the modifying requests that carry a transaction to a WebFlux server. It runs a request on several threads,
 * which can't join by a filter. The application's gRPC and Dubbo calls do join.
 */
record UnjoinedReactiveRequests(RiskRegistry risks) implements WebFilter {

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpRequest request = exchange.getRequest();
        if (request.getHeaders().getFirst(TransactionContext.HEADER) != null
                && UnjoinedCalls.modifies(request.getMethod().name())) {
            risks.check(
                    RiskKind.UNJOINED_REQUEST,
                    "webflux",
                    "A modifying request carries a transaction that WebFlux cannot join, so its writes would survive"
                            + " the caller's rollback");
        }
        return chain.filter(exchange);
    }
}

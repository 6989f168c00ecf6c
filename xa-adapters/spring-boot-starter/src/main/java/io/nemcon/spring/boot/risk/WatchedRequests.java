package io.nemcon.spring.boot.risk;

import io.nemcon.client.jta.internal.UnfinishedTransactions;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import org.springframework.web.method.HandlerMethod;

/** Tells {@link UnfinishedTransactions} of each web request. */
public record WatchedRequests(UnfinishedTransactions unfinished) implements Filter {
    private static final String HANDLER = "org.springframework.web.servlet.HandlerMapping.bestMatchingHandler";

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        unfinished.beforeCall(request);
        try {
            chain.doFilter(request, response);
        } finally {
            unfinished.afterCall(request, handlerOf(request));
        }
    }

    private static String handlerOf(ServletRequest request) {
        return request.getAttribute(HANDLER) instanceof HandlerMethod handler
                ? handler.getBeanType().getName() + "." + handler.getMethod().getName()
                : "servlet";
    }
}

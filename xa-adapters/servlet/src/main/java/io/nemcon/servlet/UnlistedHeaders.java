package io.nemcon.servlet;

import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.context.TransactionContext;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Locale;

/**
 * Leaves the transaction's headers out of {@link HttpServletRequest#getHeaderNames}, so that code which copies all
 * headers to outgoing calls, or to a log, does not pass the transaction on. They can still be read by name.
 *
 * <p>{@link TransactionFilter} does the same for what comes after it. Map this filter first, for the same paths, if an
 * earlier filter collects headers. Thread-safe.
 */
public final class UnlistedHeaders implements Filter {

    /** Creates the filter. */
    public UnlistedHeaders() {}

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (request instanceof HttpServletRequest http && http.getHeader(TransactionContext.HEADER) != null) {
            chain.doFilter(new Request(http), response);
        } else {
            chain.doFilter(request, response);
        }
    }

    static class Request extends HttpServletRequestWrapper {

        Request(HttpServletRequest request) {
            super(request);
        }

        @Override
        public Enumeration<String> getHeaderNames() {
            return Collections.enumeration(Collections.list(super.getHeaderNames()).stream()
                    .filter(name -> !ServiceCall.HEADERS.contains(name.toLowerCase(Locale.ROOT)))
                    .toList());
        }
    }
}

package io.nemcon.spring.boot.services;

import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.internal.WriteChecks;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Applies {@link UnjoinedCalls} to HTTP requests. It comes before the filter that joins. */
record UnjoinedRequests(UnjoinedCalls calls) implements Filter {

    private static final Pattern SEGMENT = Pattern.compile("/[\\w.~%-]{0,64}");

    @Override
    @SuppressWarnings("try") // the scope only has to be closed
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (!(request instanceof HttpServletRequest http)
                || !(response instanceof HttpServletResponse answer)
                || http.getHeader(TransactionContext.HEADER) == null) {
            chain.doFilter(request, response);
            return;
        }
        String receipt =
                calls.receiptFor(http.getHeader(TransactionContext.HEADER), http.getHeader(NumberedCall.HEADER));
        if (receipt != null && !answer.containsHeader(Receipt.HEADER)) {
            answer.setHeader(Receipt.HEADER, receipt);
        }
        if (!UnjoinedCalls.modifies(http.getMethod())) {
            chain.doFilter(request, response);
            return;
        }
        String subject = firstSegmentOf(http);
        try (WriteChecks.Scope suspected = calls.suspectWrites(subject, http.getMethod() + " under " + subject);
                JoinedScope guarded = calls.guard(http.getMethod() + " " + http.getRequestURI())) {
            chain.doFilter(request, response);
        }
    }

    /** The rest of a path may have ids and secrets. */
    private static String firstSegmentOf(HttpServletRequest request) {
        String path = request.getRequestURI();
        Matcher segment =
                SEGMENT.matcher(path).region(Math.min(request.getContextPath().length(), path.length()), path.length());
        return segment.lookingAt() ? segment.group() : "/";
    }
}

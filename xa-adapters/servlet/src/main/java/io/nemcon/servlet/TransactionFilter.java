package io.nemcon.servlet;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.context.TransactionContext;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Makes a request's work part of its caller's transaction, by the header {@value TransactionContext#HEADER}. This holds
 * for the thread that runs the filter chain. If the chain throws, the transaction is marked for rollback. Thread-safe.
 *
 * <pre>{@code
 * context.addFilter("transactions", TransactionFilter.required(nemcon.propagation()))
 *         .addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), false, "/stock/*");
 * }</pre>
 *
 * <p>A refused request is answered without the chain: 400 if the header can't be parsed, 409 if the transaction is
 * over or the request is a repeat of a {@link NumberedCall}, 428 if a header is required and there is none, 503 if the
 * group does not answer, a limit is reached, the service is shutting down, or the request belongs to another instance.
 *
 * <p>Work that a servlet hands to another thread is not part of the transaction. So {@code startAsync} throws in a
 * request with a transaction, unless the filter is {@link #allowingAsync}.
 */
public final class TransactionFilter implements Filter {

    private static final Logger LOG = LoggerFactory.getLogger(TransactionFilter.class);
    private static final int PRECONDITION_REQUIRED = 428; // RFC 6585

    private final Propagation propagation;
    private final boolean required;
    private final boolean async;

    private TransactionFilter(Propagation propagation, boolean required, boolean async) {
        this.propagation = propagation;
        this.required = required;
        this.async = async;
    }

    /** Returns a filter that refuses requests without a transaction: their work would silently commit by itself. */
    public static TransactionFilter required(Propagation propagation) {
        return new TransactionFilter(propagation, true, false);
    }

    /** Returns a filter that lets requests without a transaction through. */
    public static TransactionFilter supported(Propagation propagation) {
        return new TransactionFilter(propagation, false, false);
    }

    /**
     * Returns the same filter, but servlets may go on asynchronously. What {@code AsyncContext.start} runs is then part
     * of the transaction, and so is a dispatch if the filter is mapped for {@code DispatcherType.ASYNC} too. Threads of
     * the application's own have to join the transaction, see {@link Propagation#join}. Otherwise what they do commits
     * by itself, and stays if the caller rolls back.
     */
    public TransactionFilter allowingAsync() {
        return new TransactionFilter(propagation, required, true);
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (!(request instanceof HttpServletRequest http) || !(response instanceof HttpServletResponse answer)) {
            throw new ServletException(
                    "TransactionFilter supports only HTTP requests, because the transaction is propagated in an HTTP"
                            + " header");
        }
        JoinedScope joined;
        try {
            joined = join(http);
        } catch (JoinRefusedException refused) {
            refuse(http, answer, refused);
            return;
        }
        TransactionContext transaction = joined.context();
        if (transaction == null) {
            JoinedWork.<IOException, ServletException>run(
                    joined, targetOf(http), () -> chain.doFilter(request, response));
            return;
        }
        ReceiptResponse withReceipt = new ReceiptResponse(answer, joined);
        JoinedWork.<IOException, ServletException>run(joined, targetOf(http), () -> {
            withReceipt.renewReceipt();
            chain.doFilter(new JoinedRequest(http, propagation, transaction, async), withReceipt);
            if (!http.isAsyncStarted()) {
                withReceipt.renewReceipt();
            }
        });
    }

    private static void refuse(HttpServletRequest request, HttpServletResponse response, JoinRefusedException refused)
            throws IOException {
        Receipt receipt =
                refused.kind() == JoinRefusedException.Kind.REFUSED ? refused.receiptFor(callOf(request)) : null;
        if (receipt != null) {
            response.setHeader(Receipt.HEADER, receipt.toHeader());
        }
        LOG.atLevel(receipt == null ? Level.WARN : Level.INFO)
                .log("{} is refused: {}", targetOf(request), refused.getMessage());
        response.sendError(statusOf(refused.kind()), refused.getMessage());
    }

    private static @Nullable NumberedCall callOf(HttpServletRequest request) {
        return NumberedCall.parse(request.getHeader(TransactionContext.HEADER), request.getHeader(NumberedCall.HEADER));
    }

    private static String targetOf(HttpServletRequest request) {
        return request.getMethod() + " " + request.getRequestURI();
    }

    private JoinedScope join(HttpServletRequest request) {
        String header = request.getHeader(TransactionContext.HEADER);
        NumberedCall call = callOf(request);
        if (call != null && request.getDispatcherType() == DispatcherType.REQUEST) { // a dispatch is no repeat
            return propagation.joinOnce(call, targetOf(request), request.getHeader(ServiceCall.PARTICIPANTS_HEADER));
        }
        return required ? propagation.joinRequired(header) : propagation.joinIfPresent(header);
    }

    static int statusOf(JoinRefusedException.Kind kind) {
        return switch (kind) {
            case MISSING -> PRECONDITION_REQUIRED;
            case MALFORMED -> HttpServletResponse.SC_BAD_REQUEST;
            case OVER -> HttpServletResponse.SC_CONFLICT;
            case REFUSED, UNREACHABLE -> HttpServletResponse.SC_SERVICE_UNAVAILABLE;
        };
    }
}

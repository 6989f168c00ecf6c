package io.nemcon.spring.boot.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.joined.JoinedSynchronization;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Marks the caller's transaction for rollback after exceptions that Spring has turned into responses, so that {@code
 * TransactionFilter} does not see them. It does so for a server error, and for a successful status if the call has
 * written, because half of the work may be done. A client error is left to the caller, who can't miss it.
 */
record FailedCallsRollBack(Nemcon nemcon) implements Filter {

    /** Where Spring MVC, and the error attributes of Spring Boot 3 and 4, leave an exception that was handled. */
    private static final List<String> HANDLED_EXCEPTION = List.of(
            "org.springframework.web.servlet.DispatcherServlet.EXCEPTION",
            "org.springframework.boot.web.servlet.error.DefaultErrorAttributes.ERROR",
            "org.springframework.boot.webmvc.error.DefaultErrorAttributes.ERROR");

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        TransactionControl transaction = currentTransaction();
        if (transaction == null
                || !(request instanceof HttpServletRequest http)
                || !(response instanceof HttpServletResponse answer)) {
            chain.doFilter(request, response);
            return;
        }
        BooleanSupplier written = transaction.watchWrites();
        chain.doFilter(request, response);
        int status = answer.getStatus();
        Throwable handled = handledException(request);
        if (status >= HttpServletResponse.SC_INTERNAL_SERVER_ERROR) {
            transaction.setRollbackOnly(describe(http, status) + (handled == null ? "" : ": " + handled), handled);
        } else if (status < HttpServletResponse.SC_BAD_REQUEST
                && handled != null
                && !keepsWork(handled)
                && written.getAsBoolean()) {
            transaction.setRollbackOnly(
                    describe(http, status) + ", although it had written and then failed with " + handled
                            + ". To commit such work, name the exception in noRollbackFor of a @Transactional method",
                    handled);
        }
    }

    private static String describe(HttpServletRequest request, int status) {
        return request.getMethod() + " " + request.getRequestURI() + " was answered with the status " + status;
    }

    private static @Nullable Throwable handledException(ServletRequest request) {
        for (String name : HANDLED_EXCEPTION) {
            if (request.getAttribute(name) instanceof Throwable thrown) {
                return thrown;
            }
        }
        return null;
    }

    private static boolean keepsWork(Throwable thrown) {
        JoinedSynchronization call = JoinedSynchronization.current();
        return call != null && call.keepsWorkAfter(thrown);
    }

    private @Nullable TransactionControl currentTransaction() throws ServletException {
        try {
            Transaction transaction = nemcon.transactionManager().getTransaction();
            return transaction == null ? null : TransactionControl.of(transaction);
        } catch (SystemException notKnown) {
            throw new ServletException("the caller's transaction could not be determined", notKnown);
        }
    }
}

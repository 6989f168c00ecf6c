package io.nemcon.spring.boot.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.jta.TransactionControl;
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

/**
 * Marks the caller's transaction for rollback if the answer is a server error. Spring makes such answers out of
 * exceptions, which {@code TransactionFilter} then does not see, and half of the work may be done.
 */
record ServerErrorsRollBack(Nemcon nemcon) implements Filter {

    private static final int SERVER_ERRORS = 500;

    /** Where Spring MVC leaves an exception that a handler has turned into a response. */
    private static final String HANDLED_EXCEPTION = "org.springframework.web.servlet.DispatcherServlet.EXCEPTION";

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        chain.doFilter(request, response);
        if (response instanceof HttpServletResponse answer && answer.getStatus() >= SERVER_ERRORS) {
            markForRollback(request, answer.getStatus());
        }
    }

    private void markForRollback(ServletRequest request, int status) throws ServletException {
        String call = request instanceof HttpServletRequest http
                ? http.getMethod() + " " + http.getRequestURI()
                : "a request";
        Throwable handled = request.getAttribute(HANDLED_EXCEPTION) instanceof Throwable thrown ? thrown : null;
        try {
            Transaction transaction = nemcon.transactionManager().getTransaction();
            if (transaction != null) {
                TransactionControl.of(transaction)
                        .setRollbackOnly(
                                call + " was answered with the status " + status
                                        + (handled == null ? "" : ": " + handled),
                                handled);
            }
        } catch (SystemException notKnown) {
            throw new ServletException("the caller's transaction could not be marked for rollback", notKnown);
        }
    }
}

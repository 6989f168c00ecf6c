package io.nemcon.spring.boot.services;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.IOException;

/**
 * Marks the caller's transaction for rollback if the answer is a server error. Spring makes such answers out of
 * exceptions, which {@code TransactionFilter} then does not see, and half of the work may be done.
 */
record ServerErrorsRollBack(UserTransaction transaction) implements Filter {

    private static final int SERVER_ERRORS = 500;

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        chain.doFilter(request, response);
        if (response instanceof HttpServletResponse answer && answer.getStatus() >= SERVER_ERRORS) {
            try {
                if (transaction.getStatus() == Status.STATUS_ACTIVE) {
                    transaction.setRollbackOnly();
                }
            } catch (SystemException notKnown) {
                throw new ServletException("the caller's transaction could not be marked for rollback", notKnown);
            }
        }
    }
}

package io.nemcon.servlet;

import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.TransactionContext;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;

/**
 * A request whose work is part of its caller's transaction. If a servlet goes on asynchronously, the filter does not
 * see its threads, and what they do would silently commit by itself. So {@code startAsync} is refused, unless the
 * filter allows it; then what the container runs for the request is part of the transaction too.
 */
final class JoinedRequest extends UnlistedHeaders.Request {

    private final Propagation propagation;
    private final TransactionContext transaction;
    private final boolean mayGoOn;

    JoinedRequest(
            HttpServletRequest request, Propagation propagation, TransactionContext transaction, boolean mayGoOn) {
        super(request);
        this.propagation = propagation;
        this.transaction = transaction;
        this.mayGoOn = mayGoOn;
    }

    @Override
    public AsyncContext startAsync() {
        refuseUnlessAllowed();
        return joining(super.startAsync());
    }

    @Override
    public AsyncContext startAsync(ServletRequest request, ServletResponse response) {
        refuseUnlessAllowed();
        return joining(super.startAsync(request, response));
    }

    @Override
    public AsyncContext getAsyncContext() {
        return joining(super.getAsyncContext());
    }

    private AsyncContext joining(AsyncContext begun) {
        return new JoinedAsyncContext(begun, propagation, transaction);
    }

    private void refuseUnlessAllowed() {
        if (!mayGoOn) {
            throw new IllegalStateException(getMethod() + " " + getRequestURI()
                    + " can't continue asynchronously: it is part of its caller's tx " + transaction.gtrid()
                    + ", and work on other threads would commit independently. Do the work before the servlet returns,"
                    + " or allow it with TransactionFilter.allowingAsync(); its documentation says what is part of the"
                    + " transaction then");
        }
    }
}

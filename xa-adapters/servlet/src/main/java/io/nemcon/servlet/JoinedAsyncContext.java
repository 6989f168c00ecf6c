package io.nemcon.servlet;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.TransactionContext;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The container's async context. What {@link #start} runs is part of the request's transaction. */
record JoinedAsyncContext(AsyncContext container, Propagation propagation, TransactionContext transaction)
        implements AsyncContext {

    private static final Logger LOG = LoggerFactory.getLogger(JoinedAsyncContext.class);

    @Override
    public void start(Runnable work) {
        container.start(() -> {
            JoinedScope joined;
            try {
                joined = propagation.join(transaction);
            } catch (JoinRefusedException refused) {
                LOG.warn("asynchronous work was not started: {}", refused.getMessage());
                refuse(refused);
                return;
            }
            JoinedWork.run(joined, "an asynchronous task", work::run);
        });
    }

    private void refuse(JoinRefusedException refused) {
        try {
            if (container.getResponse() instanceof HttpServletResponse answer) {
                answer.sendError(TransactionFilter.statusOf(refused.kind()), refused.getMessage());
            }
        } catch (IOException | IllegalStateException alreadyAnswered) {
            LOG.debug("the error response for the refused join could not be sent", alreadyAnswered);
        }
        container.complete();
    }

    @Override
    public ServletRequest getRequest() {
        return container.getRequest();
    }

    @Override
    public ServletResponse getResponse() {
        return container.getResponse();
    }

    @Override
    public boolean hasOriginalRequestAndResponse() {
        return container.hasOriginalRequestAndResponse();
    }

    @Override
    public void dispatch() {
        container.dispatch();
    }

    @Override
    public void dispatch(String path) {
        container.dispatch(path);
    }

    @Override
    public void dispatch(ServletContext context, String path) {
        container.dispatch(context, path);
    }

    @Override
    public void complete() {
        container.complete();
    }

    @Override
    public void addListener(AsyncListener listener) {
        container.addListener(listener);
    }

    @Override
    public void addListener(AsyncListener listener, ServletRequest request, ServletResponse response) {
        container.addListener(listener, request, response);
    }

    @Override
    public <T extends AsyncListener> T createListener(Class<T> type) throws ServletException {
        return container.createListener(type);
    }

    @Override
    public void setTimeout(long millis) {
        container.setTimeout(millis);
    }

    @Override
    public long getTimeout() {
        return container.getTimeout();
    }
}

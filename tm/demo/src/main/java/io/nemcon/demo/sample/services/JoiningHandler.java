package io.nemcon.demo.sample.services;

import com.sun.net.httpserver.HttpExchange;
import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.Receipt;
import java.io.IOException;
import java.sql.SQLException;

/**
 * Requires each request to be part of its caller's transaction. Does for the JDK's HTTP server what TransactionFilter
 * does for Servlet.
 */
record JoiningHandler(Propagation propagation, RequestHandler work) implements RequestHandler {

    @Override
    public String answer(HttpExchange request)
            throws IOException, InterruptedException, SQLException, ServiceException {
        try (JoinedScope joined = join(request)) {
            try {
                return work.answer(request);
            } catch (Throwable failed) {
                joined.setRollbackOnly();
                throw failed;
            } finally {
                Receipt receipt = joined.receipt();
                if (receipt != null) {
                    request.getResponseHeaders().set(Receipt.HEADER, receipt.toHeader());
                }
            }
        }
    }

    private JoinedScope join(HttpExchange request) throws ServiceException {
        String target =
                request.getRequestMethod() + " " + request.getRequestURI().getPath();
        try {
            return propagation.joinRequired(request.getRequestHeaders()::getFirst, target);
        } catch (JoinRefusedException refused) {
            int status = refused.kind() == JoinRefusedException.Kind.MISSING ? 428 : 409;
            throw new ServiceException(status, String.valueOf(refused.getMessage()));
        }
    }
}

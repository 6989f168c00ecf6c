package io.nemcon.servlet;

import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.Receipt;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.io.PrintWriter;

/** A response that carries the call's receipt. That is renewed before each step that may commit the response. */
final class ReceiptResponse extends HttpServletResponseWrapper {

    private final JoinedScope joined;

    ReceiptResponse(HttpServletResponse response, JoinedScope joined) {
        super(response);
        this.joined = joined;
    }

    void renewReceipt() {
        Receipt receipt = joined.receipt();
        if (receipt != null && !isCommitted()) {
            setHeader(Receipt.HEADER, receipt.toHeader());
        }
    }

    @Override
    public ServletOutputStream getOutputStream() throws IOException {
        renewReceipt();
        return super.getOutputStream();
    }

    @Override
    public PrintWriter getWriter() throws IOException {
        renewReceipt();
        return super.getWriter();
    }

    @Override
    public void flushBuffer() throws IOException {
        renewReceipt();
        super.flushBuffer();
    }

    @Override
    public void sendError(int status) throws IOException {
        renewReceipt();
        super.sendError(status);
    }

    @Override
    public void sendError(int status, String message) throws IOException {
        renewReceipt();
        super.sendError(status, message);
    }

    @Override
    public void sendRedirect(String location) throws IOException {
        renewReceipt();
        super.sendRedirect(location);
    }
}

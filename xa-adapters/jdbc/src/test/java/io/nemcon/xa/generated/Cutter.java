package io.nemcon.xa.generated;

import io.nemcon.fixtures.proxy.FaultProxy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Cuts the connection that has carried the application's latest statement, at a chosen message. Thread-safe. */
final class Cutter {
    private String statement = "";
    private Link watched;
    private int messagesLeft;
    private boolean delivers;
    private boolean hasCut;

    /** Announces a statement, by which the application's connection is told from those of recovery. */
    synchronized void expect(String sql) {
        statement = sql;
    }

    synchronized void arm(Plan.Cut cut) {
        messagesLeft = cut.message();
        delivers = cut.delivered();
    }

    /** Returns whether a connection was cut since the previous call. */
    synchronized boolean disarm() {
        boolean result = hasCut;
        hasCut = false;
        messagesLeft = 0;
        return result;
    }

    FaultProxy.Observer newObserver() {
        return new Link();
    }

    private final class Link implements FaultProxy.Observer {
        private boolean losesAnswer;

        @Override
        public void onData(boolean toClient, byte[] data) throws IOException {
            synchronized (Cutter.this) {
                if (toClient ? losesAnswer : losesRequest(data)) {
                    throw new IOException("cut");
                }
            }
        }

        private boolean losesRequest(byte[] data) {
            // H2 sends two bytes for each character.
            if (!statement.isEmpty()
                    && new String(data, StandardCharsets.ISO_8859_1)
                            .replace("\0", "")
                            .contains(statement)) {
                statement = "";
                watched = this;
            }
            if (!equals(watched) || messagesLeft == 0 || --messagesLeft > 0) {
                return false;
            }
            hasCut = true;
            losesAnswer = true;
            return !delivers;
        }
    }
}

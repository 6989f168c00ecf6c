package io.nemcon.simulation.tree;

import io.nemcon.server.tree.Code;
import io.nemcon.server.tree.Outcome;
import io.nemcon.server.tree.TreeCommand;
import io.nemcon.server.tree.service.TreeService;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * A client's connection at a port. As in the real port, writes are pipelined, and a read waits for the writes before it
 * and holds up those after it. Used on the tree's thread.
 */
final class PortConnection {

    private final TreeService tree;
    private final Runnable onClose;
    private final Queue<Request> waiting = new ArrayDeque<>();
    private final Queue<Request.Change> submitted = new ArrayDeque<>();
    private boolean syncing;
    private boolean closed;

    /** 0 until the connection has a session. */
    long session;

    /** When the newest request was sent that restarted the session's timeout, by the node's clock. */
    long renewedNanos;

    /** When the client's newest request arrived. */
    long heardNanos;

    PortConnection(TreeService tree, long nowNanos, Runnable onClose) {
        this.tree = tree;
        this.renewedNanos = nowNanos;
        this.onClose = onClose;
    }

    void receive(Request request, long nowNanos) {
        heardNanos = nowNanos;
        waiting.add(request);
        serve();
    }

    private void serve() {
        while (!closed && !syncing && !waiting.isEmpty()) {
            if (waiting.element() instanceof Request.Change change) {
                waiting.remove();
                submitted.add(change);
                tree.submit(change.command());
            } else if (submitted.isEmpty()) {
                read((Request.Read) waiting.remove());
            } else {
                return;
            }
        }
    }

    private void read(Request.Read read) {
        if (!read.sync()) {
            read.answer().accept(tree.tree());
            return;
        }
        syncing = true;
        tree.sync()
                .whenComplete((done, failure) -> tree.execute(() -> {
                    syncing = false;
                    if (failure != null) {
                        close();
                    } else if (!closed) {
                        read.answer().accept(tree.tree());
                        serve();
                    }
                }));
    }

    void applied(Outcome outcome) {
        Request.Change change = submitted.remove();
        if (outcome.code() == Code.OK && change.command() instanceof TreeCommand.OpenSession) {
            session = tree.tree().zxid();
        } else if (outcome.code() == Code.OK && change.command() instanceof TreeCommand.AttachSession attach) {
            session = attach.session();
        }
        change.answer().accept(tree.tree(), outcome);
        if (session == 0 || change.command() instanceof TreeCommand.CloseSession) {
            close();
        }
        serve();
    }

    void close() {
        if (!closed) {
            closed = true;
            onClose.run();
        }
    }
}

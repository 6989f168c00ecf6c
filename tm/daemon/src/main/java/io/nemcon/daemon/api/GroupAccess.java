package io.nemcon.daemon.api;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.node.host.Host;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireSecurity;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One client of the group for all requests. It is there while somebody asks, and for a while after that: a node that
 * nobody looks at has no connection more. Thread-safe.
 */
final class GroupAccess implements AutoCloseable {

    /** Asks the group something. */
    interface Question<T> {
        T ask(GroupClient client) throws AskFailedException, IOException, InterruptedException;
    }

    private final WireEndpoint node;
    private final WireSecurity security;
    private final Duration timeout;
    private final long idleNs;
    private final Host host;
    private final Host.Timer timer;

    private @Nullable GroupClient client;
    private int asking;
    private long askedNs;
    private boolean closed;

    /**
     * @param node that is asked; it names the leader where only that can answer
     * @param timeout how long to wait for an answer
     * @param idle how long the client stays when nobody asks
     */
    GroupAccess(Host host, WireEndpoint node, WireSecurity security, Duration timeout, Duration idle) {
        this.host = host;
        this.node = node;
        this.security = security;
        this.timeout = timeout;
        this.idleNs = idle.toNanos();
        this.timer = host.timer("nemcon-api");
    }

    <T> T ask(Question<T> question) throws AskFailedException, IOException, InterruptedException {
        GroupClient open = begin();
        try {
            return question.ask(open);
        } finally {
            end();
        }
    }

    private synchronized GroupClient begin() throws IOException {
        if (closed) {
            throw new IOException("this node is shutting down");
        }
        if (client == null) {
            client = new GroupClient(List.of(node), security, timeout);
            timer.schedule(this::closeIfIdle, idleNs);
        }
        asking++;
        return client;
    }

    private synchronized void end() {
        asking--;
        askedNs = host.nanoTime();
    }

    private void closeIfIdle() {
        GroupClient idle = null;
        synchronized (this) {
            if (asking == 0 && host.nanoTime() - askedNs >= idleNs) {
                idle = client;
                client = null;
            } else {
                timer.schedule(this::closeIfIdle, idleNs);
            }
        }
        if (idle != null) {
            idle.close();
        }
    }

    @Override
    public void close() {
        GroupClient last;
        synchronized (this) {
            closed = true;
            last = client;
            client = null;
        }
        timer.close();
        if (last != null) {
            last.close();
        }
    }
}

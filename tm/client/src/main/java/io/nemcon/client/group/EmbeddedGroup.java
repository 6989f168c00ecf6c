package io.nemcon.client.group;

import io.nemcon.core.text.Durations;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A ledger in this process, over a log in a folder or in memory. Thread-safe. */
public final class EmbeddedGroup extends ForwardingGroupChannel {

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedGroup.class);

    private final LedgerNode node;

    private EmbeddedGroup(LedgerNode node, GroupChannel channel) {
        super(channel);
        this.node = node;
    }

    /**
     * Opens the log in the folder, which is created if missing, and waits until the ledger is ready.
     *
     * @throws GroupException REFUSED if the log can't be opened: which folder, what is wrong, what to do; UNKNOWN if it
     *     is not ready in time
     */
    public static EmbeddedGroup open(Host host, String name, Path folder, Duration timeout) {
        return open(host, name, new LocalLog(LocalLogConfig.of(folder)), folder.toString(), timeout);
    }

    /** Opens a new ledger that ends with this process. */
    public static EmbeddedGroup inMemory(Host host, String name, Duration timeout) {
        return open(host, name, LocalLog.inMemory(), "memory", timeout);
    }

    /**
     * Opens a ledger over this log.
     *
     * @param where place of the log, for messages
     */
    public static EmbeddedGroup open(Host host, String name, ReplicatedLog log, String where, Duration timeout) {
        AtomicReference<@Nullable Throwable> stopped = new AtomicReference<>();
        LedgerNode node = new LedgerNode(host, LedgerNodeConfig.embedded(), log, cause -> {
            stopped.set(cause);
            LOG.error(
                    "the ledger in {} has stopped, so it can no longer record whether transactions commit or roll"
                            + " back",
                    where,
                    cause);
        });
        try {
            node.start();
        } catch (LogException failed) {
            node.close();
            throw new GroupException(
                    GroupException.Knowledge.REFUSED, "the ledger can't be opened: " + failed.getMessage(), failed);
        }
        try {
            host.await(node.leading(), timeout.toNanos());
        } catch (ExecutionException | TimeoutException late) {
            node.close();
            Throwable cause = stopped.get();
            throw new GroupException(
                    GroupException.Knowledge.UNKNOWN,
                    "the ledger in " + where + " was not ready within " + Durations.exact(timeout.toMillis())
                            + (cause == null ? "" : ": " + cause.getMessage()),
                    cause == null ? late : cause);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            node.close();
            throw new GroupException(
                    GroupException.Knowledge.UNKNOWN, "interrupted while opening the ledger in " + where);
        }
        return new EmbeddedGroup(node, node.channel(name));
    }

    @Override
    public void close() {
        super.close();
        node.close();
    }
}

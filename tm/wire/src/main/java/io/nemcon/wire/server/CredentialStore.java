package io.nemcon.wire.server;

import io.nemcon.wire.WireException;
import io.nemcon.wire.WireSecurity;
import io.nemcon.wire.WireStatus;
import io.nemcon.wire.config.ConfigException;
import io.nemcon.wire.frame.IoThreads;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the current {@link Credentials} of a process, and reads them again when their files change. A change takes
 * effect only after two reads in a row have found the same content, so a file that is being written revokes nothing. A
 * file with a fault changes nothing. Thread-safe.
 *
 * <p>The credentials are in a file and not in the ledger, because nodes need them before they can replicate, and
 * because the log and the backups should contain no secrets.
 */
public final class CredentialStore implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(CredentialStore.class);

    private static final long READ_INTERVAL_MS = 500;

    /** A fault is logged again after this many reads, which is a minute. */
    private static final int READS_BETWEEN_ERRORS = 120;

    private interface Reader {
        Credentials read(WireSecurity security) throws ConfigException;
    }

    private final WireSecurity security;
    private final Reader reader;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable Credentials current;
    private @Nullable ScheduledExecutorService watcher;
    private boolean closed;
    private volatile boolean reloadFailing;

    // These three are used only by the watcher's thread.
    private @Nullable Credentials lastRead;
    private String lastFault = "";
    private int readsWithFault;

    private CredentialStore(WireSecurity security, Reader reader) {
        this.security = security;
        this.reader = reader;
    }

    /** Creates the store of a node. It reads nothing before it is used. */
    public static CredentialStore ofNode(WireSecurity security) {
        return new CredentialStore(security, Credentials::readForNode);
    }

    /** Creates the store of a process that only needs passwords for its HTTP port. */
    public static CredentialStore ofPasswords(WireSecurity security) {
        return new CredentialStore(security, Credentials::read);
    }

    public WireSecurity security() {
        return security;
    }

    /** @throws WireException if this is the first call and the files have a fault */
    public Credentials current() {
        Credentials known = current;
        return known == null ? open() : known;
    }

    private synchronized Credentials open() {
        Credentials known = current;
        if (known != null) {
            return known;
        }
        try {
            known = reader.read(security);
        } catch (ConfigException unusable) {
            throw new WireException(WireStatus.REFUSED, String.valueOf(unusable.getMessage()), unusable);
        }
        current = known;
        if (!closed && (security.credentialsFile() != null || security.secretFile() != null)) {
            watcher = Executors.newSingleThreadScheduledExecutor(IoThreads.factory("credentials"));
            watcher.scheduleWithFixedDelay(this::watch, READ_INTERVAL_MS, READ_INTERVAL_MS, TimeUnit.MILLISECONDS);
        }
        return known;
    }

    /** Whether the files have a fault, so that the credentials in force are those from before. */
    public boolean isReloadFailing() {
        return reloadFailing;
    }

    /** Has the listener called after each change, on a thread of this store. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    private void watch() {
        try {
            readAgain();
        } catch (RuntimeException unexpected) { // it would end the watching, and later revocations with it
            LOG.error("the credentials could not be reloaded", unexpected);
        }
    }

    private void readAgain() {
        Credentials before = lastRead;
        lastRead = null;
        try {
            Credentials now = reader.read(security);
            lastRead = now;
            lastFault = "";
            reloadFailing = false;
            if (now.isSameAs(before) && !now.isSameAs(current)) {
                current = now;
                LOG.info(
                        "reloaded the credentials; the credentials file has {} of them",
                        now.named().size());
                listeners.forEach(Runnable::run);
            }
        } catch (ConfigException unusable) {
            report(String.valueOf(unusable.getMessage()));
        }
    }

    private void report(String fault) {
        readsWithFault = fault.equals(lastFault) ? readsWithFault + 1 : 0;
        lastFault = fault;
        if (readsWithFault % READS_BETWEEN_ERRORS == 1) {
            reloadFailing = true;
            LOG.error(
                    "the changed credentials can't be used, so the previous ones stay in force and nothing is added or"
                            + " revoked: {}",
                    String.join("; ", fault.lines().toList()));
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (watcher != null) {
            watcher.shutdownNow();
        }
    }
}

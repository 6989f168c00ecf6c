package io.nemcon.xa.timeouts;

import io.nemcon.agent.internal.DriverConnections;
import io.nemcon.xa.handle.CoordinatedSetting;
import io.nemcon.xa.spi.BorrowedConnection;
import java.sql.SQLException;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the timeouts of one branch inside its transaction, where a server can do that. Its timeout for unreachable clients
 * also ends a COPY whose reader pauses, so a read-only transaction, which holds no rows, loses that one before the
 * application can begin a COPY. Thread-safe.
 */
final class BranchTimeouts implements CoordinatedSetting.Action {

    private static final Logger LOG = LoggerFactory.getLogger(BranchTimeouts.class);

    private final TimeoutDialect.OfTransaction server;
    private final BorrowedConnection borrowed;
    private final SessionTimeouts session;
    private final LongSupplier millisLeft;

    /** Whether the transaction has got the timeout for unreachable clients, unless it is read-only. */
    private volatile boolean limited;

    /** Whether the application has got the driver's connection while the transaction was not read-only. */
    private volatile boolean mayCopy;

    BranchTimeouts(TimeoutDialect.OfTransaction server, BorrowedConnection borrowed, LongSupplier millisLeft)
            throws SQLException {
        this.server = server;
        this.borrowed = borrowed;
        this.session = SessionTimeouts.of(borrowed.connection());
        this.millisLeft = millisLeft;
        this.limited = session.limitsTransactions();
    }

    @Override
    public void run() throws SQLException {
        session.setServesStatementsAlone(false);
        int limitSeconds = TimeoutPolicy.limitSeconds(millisLeft.getAsLong());
        if (limitSeconds != TimeoutPolicy.UNLIMITED) {
            server.setForTransaction(DriverConnections.unwrapFully(borrowed.connection()), limitSeconds);
            limited = true;
        }
    }

    @Override
    public boolean beforeDriverAccess() {
        if (server.isReadOnly(borrowed.connection())) {
            return limited;
        }
        mayCopy = true;
        borrowed.beforeDiscarding(this::warnIfLost);
        return false;
    }

    @Override
    public String causeOfLoss() {
        return limited && mayCopy ? server.pausedReaderHint() : "";
    }

    /** The error of a COPY goes from the driver straight to the application, so only the log can explain it. */
    private void warnIfLost() {
        if (borrowed.isBroken() && !causeOfLoss().isEmpty()) {
            LOG.warn("{}: a transaction has lost its connection. {}", borrowed.poolName(), causeOfLoss());
        }
    }
}

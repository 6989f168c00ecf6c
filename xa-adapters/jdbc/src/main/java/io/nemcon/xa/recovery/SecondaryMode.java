package io.nemcon.xa.recovery;

import io.nemcon.agent.JdbcPasswords;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.xa.recovery.RecoveryDialect.Tables;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A mode that the agent is not configured with, as the last scan has found it. Agent thread only, except for close. */
final class SecondaryMode {

    private static final Logger LOG = LoggerFactory.getLogger(SecondaryMode.class);

    /** How often a catalog query is repeated on a server that has never understood it. */
    private static final long UNSUPPORTED_RETRY_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Mode mode;
    private final AdapterSettings settings;

    /** Null until the server has answered the catalog query. */
    private @Nullable Tables tables;

    private long nextAttemptNanos = System.nanoTime();
    private volatile @Nullable RecoverableResource recovery;
    private Set<BranchId> branches = Set.of();
    private String scanFailure = "";

    SecondaryMode(Mode mode, AdapterSettings settings) {
        this.mode = mode;
        this.settings = settings;
    }

    Mode mode() {
        return mode;
    }

    /** Looks for tables and branches over the configured mode's connection. Throws only if that connection is broken. */
    void scan(RecoveryDialect dialect, Connection connection, Predicate<BranchId> wanted) throws SQLException {
        branches = Set.of();
        scanFailure = "";
        if (System.nanoTime() - nextAttemptNanos < 0) {
            return;
        }
        try {
            Tables found = dialect.tables(mode, settings, connection);
            tables = found;
            if (mode == Mode.UNDO && found == Tables.MISSING) {
                return;
            }
            branches = dialect.branches(mode, found, settings, connection).stream()
                    .map(Listed::branch)
                    .filter(Objects::nonNull)
                    .filter(wanted)
                    .collect(Collectors.toSet());
            if (recovery == null && (found != Tables.MISSING || hasBranches())) {
                recovery = dialect.recovery(mode, settings, connection);
            }
        } catch (SQLException e) {
            if (!connection.isValid((int) Math.max(1, settings.verifyTimeout().toSeconds()))) {
                throw e;
            }
            if (tables == null) {
                LOG.debug("resource {}: its server lacks the catalog that {} mode needs", settings.name(), label(), e);
                nextAttemptNanos = System.nanoTime() + UNSUPPORTED_RETRY_NANOS;
            } else {
                onScanFailure(e);
            }
        }
    }

    void onScanFailure(Exception cause) {
        branches = Set.of();
        scanFailure = describe(String.valueOf(cause.getMessage()));
    }

    String scanFailure() {
        return scanFailure;
    }

    /** See {@link io.nemcon.agent.OtherModes#obstacleTo}. */
    String obstacleTo(Witness marker) {
        return scanFailure.isEmpty() && marker.isPresent() && (tables == null || tables == Tables.MISSING)
                ? describe("the tables with their commit markers do not exist, or its user cannot see them")
                : scanFailure;
    }

    String describe(String cause) {
        return "the agent cannot recover branches in " + label() + " mode: "
                + JdbcPasswords.masked(cause).replace('\n', ' ')
                + (mode == Mode.UNDO
                        ? "; its user needs the privileges that nemcon undo install --grant-to gives"
                        : "; its user needs the privileges of an application in that mode");
    }

    private String label() {
        return mode == Mode.UNDO ? "undo" : "two-phase";
    }

    boolean hasBranches() {
        return !branches.isEmpty();
    }

    boolean lists(Listed listed) {
        BranchId branch = listed.branch();
        return branch != null && branches.contains(branch);
    }

    boolean hasReadableTables() {
        return tables == Tables.PRESENT && scanFailure.isEmpty();
    }

    boolean hasWitness() {
        RecoverableResource found = recovery;
        return found != null && found.hasWitness();
    }

    RecoverableResource recovery() {
        return Objects.requireNonNull(recovery, "no scan has found this mode");
    }

    void close() {
        RecoverableResource found = recovery;
        if (found != null) {
            found.close();
        }
    }
}

package io.nemcon.xa.recovery;

import io.nemcon.agent.OtherModes;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.recovery.Listed;
import io.nemcon.core.recovery.Testimony;
import io.nemcon.xa.spi.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The modes that an agent is not configured with. Looking for their branches costs a few statements on the agent's
 * connection. Working on them takes a second connection, which one mode holds at a time, at most until the round ends.
 * Agent thread only, except for {@link #close}.
 */
final class SecondaryModes implements OtherModes {

    interface Call<T> {
        T on(RecoverableResource recovery) throws ResourceUnreachableException;
    }

    private final ModeRecovery configured;
    private final List<SecondaryMode> modes;

    private @Nullable RecoveryDialect dialect;
    private @Nullable GroupId group;
    private boolean dialectKnown;
    private boolean scanned;

    /** Whether the agent is configured for undo mode, and has never seen an undo log. */
    private boolean awaitsUndoLog;

    private volatile @Nullable SecondaryMode connected;

    /** Why a branch could not be finished or checked in this round; empty if nothing has failed. */
    private String failure = "";

    SecondaryModes(ModeRecovery configured) {
        this.configured = configured;
        this.awaitsUndoLog = configured.mode() == Mode.UNDO;
        this.modes = Stream.of(Mode.TWO_PHASE, Mode.UNDO)
                .filter(mode -> mode != configured.mode())
                .map(mode -> new SecondaryMode(mode, configured.settings()))
                .toList();
    }

    private @Nullable RecoveryDialect dialect() throws ResourceUnreachableException {
        if (!dialectKnown) {
            dialect = configured
                    .withConnection(connection -> Optional.ofNullable(RecoveryDialect.of(connection)))
                    .orElse(null);
            dialectKnown = true;
        }
        return dialect;
    }

    /** Lists this resource's branches of all modes. */
    List<Listed> listAll() throws ResourceUnreachableException {
        RecoveryDialect known = dialect();
        if (known == null) {
            awaitsUndoLog = false;
            return configured.prepared();
        }
        awaitsUndoLog = awaitsUndoLog
                && configured.withConnection(connection ->
                        known.tables(Mode.UNDO, configured.settings(), connection) == RecoveryDialect.Tables.MISSING
                                && !known.isReadOnlyServer(connection));
        List<Listed> all = new ArrayList<>(awaitsUndoLog ? List.of() : configured.prepared());
        scanned = configured.withConnection(connection -> {
            for (SecondaryMode mode : modes) {
                mode.scan(known, connection, this::isWanted);
            }
            return true;
        });
        for (SecondaryMode mode : modes) {
            if (mode.hasBranches()) {
                try {
                    use(mode).prepared().stream().filter(mode::lists).forEach(all::add);
                } catch (ResourceUnreachableException e) {
                    mode.onScanFailure(e);
                }
            }
        }
        return all;
    }

    private boolean isWanted(BranchId branch) {
        return branch.resourceHash() == configured.name().hash()
                && (group == null || branch.gtrid().group().equals(group));
    }

    /** Returns the mode in which the last scan has found the branch; null if that is none of these. */
    @Nullable
    SecondaryMode listing(Listed branch) {
        return modes.stream().filter(mode -> mode.lists(branch)).findFirst().orElse(null);
    }

    /** Returns the mode that writes such commit markers; null if it is the configured one, or before the first scan. */
    @Nullable
    SecondaryMode writing(Witness marker) {
        Mode writer = marker.isUndo() ? Mode.UNDO : Mode.TWO_PHASE;
        return modes.stream()
                .filter(mode -> scanned && mode.mode() == writer)
                .findFirst()
                .orElse(null);
    }

    List<SecondaryMode> withReadableTables() {
        return modes.stream().filter(SecondaryMode::hasReadableTables).toList();
    }

    /** Returns the mode's recovery, after closing the connection of any other. */
    RecoverableResource use(SecondaryMode mode) {
        if (!mode.equals(connected)) {
            close();
            connected = mode;
        }
        return mode.recovery();
    }

    /** Commits or rolls back a branch. A failure is returned as text, so that the agent goes on with other modes. */
    String finish(SecondaryMode mode, Call<String> command) {
        try {
            RecoverableResource recovery = use(mode);
            String refusal = command.on(recovery);
            String hindrance = refusal.isEmpty() ? "" : recovery.hindrance();
            if (!hindrance.isEmpty()) {
                failure = mode.describe(hindrance);
            }
            return refusal;
        } catch (ResourceUnreachableException e) {
            failure = mode.describe(String.valueOf(e.getMessage()));
            return failure;
        }
    }

    /**
     * Checks a commit marker. Only the agent's own connection was checked for a restore, so the answer counts only if
     * that connection has outlived it.
     */
    Testimony ask(SecondaryMode mode, BranchId branch, Witness marker) throws ResourceUnreachableException {
        if (!mode.obstacleTo(marker).isEmpty()) {
            return Testimony.IN_PROGRESS;
        }
        Testimony status;
        try {
            status = use(mode).ask(branch, marker);
        } catch (ResourceUnreachableException e) {
            failure = mode.describe(String.valueOf(e.getMessage()));
            return Testimony.IN_PROGRESS;
        }
        return configured.withConnection(Objects.requireNonNull(dialect)::isReadOnlyServer)
                ? Testimony.IN_PROGRESS
                : status;
    }

    @Override
    public void limitTo(GroupId own) {
        group = own;
    }

    @Override
    public boolean hasWitness() {
        return modes.stream().anyMatch(SecondaryMode::hasWitness);
    }

    @Override
    public String obstacle() {
        return Stream.concat(modes.stream().map(SecondaryMode::scanFailure), Stream.of(failure, missingUndoLog()))
                .filter(obstacle -> !obstacle.isEmpty())
                .findFirst()
                .orElse("");
    }

    @Override
    public String obstacleTo(Witness marker) {
        SecondaryMode mode = writing(marker);
        if (mode != null) {
            return mode.obstacleTo(marker);
        }
        return marker.isUndo() ? missingUndoLog() : "";
    }

    private String missingUndoLog() {
        return scanned && awaitsUndoLog
                ? "there is no undo log in this database that the agent's user can see; run nemcon undo install"
                : "";
    }

    @Override
    public void endRound() {
        failure = "";
        close();
    }

    void close() {
        SecondaryMode open = connected;
        connected = null;
        if (open != null) {
            open.close();
        }
    }
}

package io.nemcon.xa.handle;

import io.nemcon.xa.handle.LostUpdates.Write;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/** Tells the {@link LostUpdates} of a branch what one statement has read and updated. Not thread-safe. */
final class StatementRows {

    final BoundParameters parameters = new BoundParameters();

    /** Null stands for an entry that is no update by key. */
    private List<@Nullable Write> batch = List.of();

    /** An update that {@code execute} has run, until the application asks for its count. */
    private @Nullable Write uncounted;

    /** @param result what the driver has returned: an update count, or something else */
    void afterStatement(WorkGate gate, SqlText text, RowAccess access, @Nullable Object result) {
        LostUpdates branch = gate.lostUpdates();
        if (branch == null) {
            return;
        }
        if (access.changesSession()) {
            branch.onSessionChange(31 * text.sql().hashCode() + parameters.hashOfValues());
        } else if (!access.queriedNames().isEmpty()) {
            branch.afterQuery(access.queriedNames());
        }
        RowUpdate update = access.update();
        uncounted = bind(branch, access);
        if (result instanceof Number count) {
            onUpdateCount(gate, count.longValue());
        } else if (update != null && update.key().size() == 1) {
            onUpdateCount(gate, 1); // No further condition can have kept it from changing its row.
        }
    }

    /** Nemcon does not ask for the count itself, because some drivers tell it only once. */
    void onUpdateCount(WorkGate gate, long count) {
        LostUpdates branch = gate.lostUpdates();
        Write write = uncounted;
        uncounted = null;
        if (branch != null && write != null && count > 0) {
            branch.afterUpdate(write);
        }
    }

    void addBatch(WorkGate gate, RowAccess access) {
        LostUpdates branch = gate.lostUpdates();
        if (branch != null && batch.size() <= LostUpdates.UPDATES_MAX) {
            if (batch.isEmpty()) {
                batch = new ArrayList<>();
            }
            batch.add(bind(branch, access));
        }
    }

    /** Returns the batch and forgets it, as a driver does when it runs one. */
    List<@Nullable Write> takeBatch() {
        List<@Nullable Write> taken = batch;
        batch = List.of();
        return taken;
    }

    static void afterBatch(WorkGate gate, List<@Nullable Write> batch, IntToLongFunction counts) {
        LostUpdates branch = gate.lostUpdates();
        for (int at = 0; branch != null && at < batch.size(); at++) {
            Write write = batch.get(at);
            long count = counts.applyAsLong(at);
            if (write != null && (count > 0 || count == Statement.SUCCESS_NO_INFO)) {
                branch.afterUpdate(write);
            }
        }
    }

    private @Nullable Write bind(LostUpdates branch, RowAccess access) {
        RowUpdate update = access.update();
        return update == null ? null : branch.bind(update, parameters);
    }
}

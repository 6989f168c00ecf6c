package io.nemcon.xa.innodb.risk;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.handle.StatementRisks;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the statements of a branch in undo mode that write to another database through a view, a routine, a trigger or
 * dynamic SQL. The undo log does not cover that database. {@code UncapturedWrites} finds those that name it. Thread-safe.
 *
 * <p>A transaction in this database alone needs no undo. If it gets another participant only after such a statement, it
 * is refused at its commit, when the server can still roll the write back.
 */
final class OtherDatabaseWrites {

    private record Found(String subject, String detail) {}

    private final RiskyObjectsCache objects;
    private final StatementRisks risks;

    /** The first such write that is not accepted, and came while the transaction had no other participant. */
    private volatile @Nullable Found pending;

    OtherDatabaseWrites(RiskyObjectsCache objects, StatementRisks risks) {
        this.objects = objects;
        this.risks = risks;
    }

    /** @param dynamic whether the write is in the text of a PREPARE or an EXECUTE IMMEDIATE */
    void check(String database, Write write, boolean dynamic) throws SQLException {
        String name = write.target().name();
        String subject = risks.resource() + ":" + name;
        IndirectWrites known = objects.of(database).indirect();
        if (known.tableElsewhere(write, dynamic).isPresent() && risks.isCoordinated() && refuses(subject)) {
            known = objects.readAgain(database).indirect(); // It may have been changed since.
        }
        Optional<String> table = known.tableElsewhere(write, dynamic);
        if (table.isPresent()) {
            onFound(new Found(
                    subject,
                    "A statement that uses " + name + " writes to " + table.get() + ", which the undo log of "
                            + risks.resource() + " does not cover, so the write would survive a rollback"));
        } else if (known.leadsToUnknownCode(write)) {
            onUnknownCode(
                    subject,
                    "it has dynamic SQL, or its definition cannot be read without SHOW VIEW, or without SHOW_ROUTINE in"
                            + " MySQL or SELECT on mysql.proc in MariaDB");
        }
    }

    void onUnknownCode(String subject, String reason) {
        if (risks.isCoordinated()) {
            risks.registry().notChecked(RiskKind.UNCAPTURED_ROUTINE, subject, reason);
        }
    }

    private void onFound(Found found) throws SQLException {
        if (risks.isCoordinated()) {
            risks.check(RiskKind.UNCAPTURED_ROUTINE, found.subject(), found.detail());
        } else if (pending == null && !risks.registry().accepts(RiskKind.UNCAPTURED_ROUTINE, found.subject())) {
            pending = found;
        }
    }

    private boolean refuses(String subject) {
        return risks.registry().refuses(RiskKind.UNCAPTURED_ROUTINE, subject);
    }

    /** Returns the message of a refusal. */
    Optional<String> checkCommit() {
        Found found = pending;
        return found != null && risks.isCoordinated()
                ? risks.checkCommit(RiskKind.UNCAPTURED_ROUTINE, found.subject(), found.detail())
                : Optional.empty();
    }
}

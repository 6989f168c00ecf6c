package io.nemcon.core.ledger;

import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.AuditRow;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Query;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;

/** Puts the audit into words, a page at a time. */
record AuditQueries(Ledger ledger) {

    /** @param outcome what came of it where it was not refused */
    private record Words(String what, String subject, boolean done, String outcome) {}

    Answer.Audit page(Query.Audit query) {
        String who = query.who().toLowerCase(Locale.ROOT);
        List<AuditRow> rows = new ArrayList<>();
        for (Iterator<Audit.Said> all = ledger.audit.newestFirst(); all.hasNext(); ) {
            Audit.Said said = all.next();
            boolean wanted = (query.after() == 0 || said.row() < query.after())
                    && said.lastMs() >= query.sinceMs()
                    && said.command().who().toLowerCase(Locale.ROOT).contains(who);
            Words words = wanted ? describe(said) : null;
            if (words != null && words.what().startsWith(query.what())) {
                if (rows.size() == query.limit()) {
                    return new Answer.Audit(true, rows, true);
                }
                rows.add(row(said, words));
            }
        }
        return new Answer.Audit(ledger.version >= LedgerVersions.WITH_AUDIT, rows, false);
    }

    private static AuditRow row(Audit.Said said, Words words) {
        boolean accepted = said.refusal().isEmpty();
        return new AuditRow(
                said.row(),
                said.atMs(),
                said.lastMs(),
                said.times(),
                said.command().who(),
                said.command().why(),
                words.what(),
                words.subject(),
                accepted && words.done(),
                accepted ? words.outcome() : "refused: " + said.refusal());
    }

    private Words describe(Audit.Said said) {
        return switch (said.command().body()) {
            case OperatorCommand.Resolve resolve -> resolve(resolve);
            case OperatorCommand.CloseIncident close -> closeIncident(close);
            case OperatorCommand.DeclareRestore declare -> declareRestore(declare);
            case OperatorCommand.BindResource bind -> bindResource(bind);
            case OperatorCommand.ChooseOnLoss choice ->
                new Words(
                        "resource on-loss",
                        choice.resource().value(),
                        true,
                        choice.workGoesOn() ? "work goes on after a loss" : "a loss suspends the database");
            case OperatorCommand.ReleaseLock release ->
                new Words(
                        "lock release",
                        release.lock().value(),
                        true,
                        "taken from "
                                + (said.affected().isEmpty()
                                        ? "its holders with fencing tokens up to " + release.token()
                                        : said.affected()));
            case OperatorCommand.RemoveResource remove ->
                new Words(
                        "resource remove",
                        remove.resource().value(),
                        true,
                        remove.settled() ? "removed; what was left counts as settled" : "removed");
            case OperatorCommand.RemoveInstance remove ->
                new Words("service remove", remove.instance().toString(), true, "removed");
            case OperatorCommand.Note note -> new Words(note.what(), note.subject(), note.done(), note.outcome());
        };
    }

    private static Words resolve(OperatorCommand.Resolve command) {
        String decision = command.decision() == Decision.COMMIT ? "commit" : "rollback";
        return new Words("tx resolve " + decision, command.gtrid().toString(), true, "decided");
    }

    private Words closeIncident(OperatorCommand.CloseIncident command) {
        IncidentInfo incident = ledger.incidents.find(command.incident()); // kept for a while after it was closed
        String about = incident == null ? "" : ": " + incident.kind() + " of " + incident.resource();
        return new Words("incident close", String.valueOf(command.incident()), true, "closed" + about);
    }

    private static Words declareRestore(OperatorCommand.DeclareRestore command) {
        String outcome = switch (command.scope()) {
            case ONLY_THIS_DATABASE -> "only this database was restored: its held branches are committed";
            case SEVERAL_DATABASES -> "several databases were restored: operators decide the held branches";
        };
        return new Words("incident restored", String.valueOf(command.incident()), true, outcome);
    }

    private static Words bindResource(OperatorCommand.BindResource command) {
        String outcome = command.server() == OperatorCommand.BindResource.ANY
                ? "every server is admitted"
                : "server " + command.server() + " is the primary";
        return new Words("resource bind", command.resource().value(), true, outcome);
    }
}

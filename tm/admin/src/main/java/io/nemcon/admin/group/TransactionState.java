package io.nemcon.admin.group;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.TransactionDetail;
import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.node.health.Phrases;
import io.nemcon.node.recent.TransactionEvent;
import java.util.List;
import java.util.stream.Collectors;

/**
 * How far a transaction has come, as far as the group knows. The ledger's outcome does not show that: it presumes an abort
 * for every id that it has not seen commit, also for a transaction that has committed in its only database, or never existed.
 */
public record TransactionState(
        @Doc("What the group knows. Unlike 'outcome', it presumes nothing.")
        Kind state,

        @Doc("The same in sentences, with the reason.") String summary) {

    public enum Kind {
        /** Its application may still decide it. */
        ACTIVE,
        /** Its last resource is being asked. */
        IN_DOUBT,
        NEEDS_OPERATOR,
        COMMITTING,
        ROLLING_BACK,
        /** The branch that was asked for may be prepared in a database that has not been scanned. */
        NOT_FINISHED,
        COMMITTED,
        ROLLED_BACK,
        UNKNOWN
    }

    /** Returns the state of a row in the list of unfinished transactions. */
    public static TransactionState ofUnfinished(TransactionInfo info) {
        String left = ". Agents finish its branches as soon as they reach their databases.";
        return switch (info.outcome()) {
            case COMMITTED -> new TransactionState(Kind.COMMITTING, "It is decided to commit" + left);
            case ABORTED ->
                new TransactionState(
                        Kind.ROLLING_BACK, "It is decided to roll back" + TimeLine.because(info.reason()) + left);
            case PENDING ->
                new TransactionState(
                        Kind.IN_DOUBT,
                        "Its last resource may have committed it, and the group is waiting for that database's answer.");
            case FORGOTTEN ->
                new TransactionState(
                        Kind.NEEDS_OPERATOR,
                        "A branch of it is prepared, and the group no longer has its outcome, so an operator has to decide.");
        };
    }

    static TransactionState of(TransactionView view) {
        TransactionInfo info = view.detail().info();
        IncidentInfo open = view.detail().incidents().stream()
                .filter(incident -> incident.closing() == null)
                .findFirst()
                .orElse(null);
        boolean isCarriedOut = view.detail().resolution() != null && info.place() != 0;
        if (open != null && info.outcome() != Outcome.FORGOTTEN && !isCarriedOut) {
            return new TransactionState(
                    Kind.NEEDS_OPERATOR, "Incident " + open.incident() + " is open: " + Advice.meaning(open) + ".");
        }
        if (info.place() != 0) {
            List<ResourceName> silent = view.deciders().silent();
            return ofUnfinished(info).and(silent.isEmpty() ? "" : "There is no answer yet from " + names(silent) + ".");
        }
        String warning = UnscannedDatabase.warning(view.unscanned());
        return view.isOfBranch() && !warning.isEmpty()
                ? new TransactionState(
                                Kind.NOT_FINISHED, "This branch is not finished until its database has been scanned.")
                        .and(warning)
                : ofUnlisted(view).and(warning);
    }

    private static TransactionState ofUnlisted(TransactionView view) {
        TransactionInfo info = view.detail().info();
        String finished = ". The group knows of no unfinished branch.";
        return switch (info.outcome()) {
            case COMMITTED ->
                new TransactionState(Kind.COMMITTED, "It has committed" + finished).and(lossWarning(view.losses()));
            case ABORTED ->
                hasRecord(view)
                        ? new TransactionState(
                                Kind.ROLLED_BACK, "It was rolled back" + TimeLine.because(info.reason()) + finished)
                        : unknown("The group has no record of it. If it used several databases, it did not commit. A"
                                + " transaction in a single database commits without the group, so look there."
                                + " The id may also be mistyped.");
            case PENDING -> ofUndecided(view);
            case FORGOTTEN ->
                unknown("The group does not know this id. It is mistyped, belongs to another group, or is older than"
                        + " the outcomes that are kept. No branch of it has been reported.");
        };
    }

    private static String lossWarning(List<IncidentInfo> losses) {
        return losses.isEmpty()
                ? ""
                : "If it used one of these databases, check there, because they have lost commits: "
                        + Phrases.some(losses.stream()
                                .map(loss -> loss.resource() + " (incident " + loss.incident() + ")")
                                .toList())
                        + ".";
    }

    private static TransactionState ofUndecided(TransactionView view) {
        if (!view.detail().info().ownerAlive()) {
            return unknown(
                    "Its application has ended, and no commit was reported to the group. It may have committed in "
                            + names(view.deciders().resources())
                            + " without the group, so look there. The id may also be mistyped.");
        }
        return hasRecord(view) && view.events().stream().noneMatch(event -> event.outcome() == Outcome.ABORTED)
                ? new TransactionState(Kind.ACTIVE, "Its application is running, and the group knows of no decision.")
                : unknown("Only its application knows, which is running. The transaction may be active, may have ended"
                        + " without the group, or may not exist.");
    }

    /** Whether anything shows that the transaction has existed, and has not stayed in one database. */
    static boolean hasRecord(TransactionView view) {
        TransactionDetail detail = view.detail();
        Reason reason = detail.info().reason();
        return detail.info().place() != 0
                || detail.info().outcome() == Outcome.COMMITTED
                || (reason != Reason.NONE && reason != Reason.BELOW_WATERMARK && reason != Reason.SESSION_ENDED)
                || !detail.joined().isEmpty()
                || !detail.incidents().isEmpty()
                || view.events().stream().anyMatch(event -> event.what() != TransactionEvent.What.SESSION_ENDED);
    }

    private static TransactionState unknown(String summary) {
        return new TransactionState(Kind.UNKNOWN, summary);
    }

    private TransactionState and(String sentence) {
        return sentence.isEmpty() ? this : new TransactionState(state, summary + " " + sentence);
    }

    private static String names(List<ResourceName> resources) {
        return resources.stream().map(ResourceName::value).collect(Collectors.joining(", "));
    }
}

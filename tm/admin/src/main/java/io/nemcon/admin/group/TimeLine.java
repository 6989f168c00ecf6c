package io.nemcon.admin.group;

import io.nemcon.core.protocol.Answer.Closing;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.Resolution;
import io.nemcon.core.protocol.Answer.TransactionDetail;
import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.node.recent.TransactionEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Events of a transaction, in order and as text. The ledger keeps the decision, incidents and the word of
 * an operator; the rest is as complete as the leader's memory.
 */
final class TimeLine {

    /**
     * One event.
     *
     * @param atMs 0 if the time is not known
     * @param by who did it; null if that is not known
     */
    record Event(
            long atMs,
            String event,
            @Nullable String by,
            @Nullable String resource,
            String words) {}

    private final TransactionInfo info;
    private final List<Event> events = new ArrayList<>();
    private boolean decided;

    TimeLine(TransactionDetail detail, List<TransactionEvent> remembered) {
        this.info = detail.info();
        String owner = info.owner().isEmpty() ? null : info.owner();
        events.add(new Event(
                0,
                "BEGUN",
                owner,
                null,
                "begun by " + (owner == null ? "session " + info.gtrid().session() : owner)));
        remembered.stream().filter(event -> event.atMs() != 0).forEach(this::add); // the others only name a database
        addDecision();
        detail.incidents().forEach(this::add);
        add(detail.resolution());
        events.sort(Comparator.comparingLong(Event::atMs));
    }

    List<TransactionJson.TransactionEvent> events() {
        return events.stream()
                .map(one -> new TransactionJson.TransactionEvent(
                        JsonText.time(one.atMs), one.event, one.by, one.resource, one.words))
                .toList();
    }

    private void add(TransactionEvent event) {
        decided |= event.what() == TransactionEvent.What.DECIDED || event.what() == TransactionEvent.What.TOLD;
        String by = event.name().isEmpty() ? "session " + event.session() : event.name();
        String resource = event.resource().isEmpty() ? null : event.resource();
        events.add(new Event(event.atMs(), event.what().name(), by, resource, message(event, by)));
    }

    private String message(TransactionEvent event, String by) {
        String there = event.resource().isEmpty() ? "a database" : event.resource();
        return switch (event.what()) {
            case JOINED -> by + " joined it";
            case ANNOUNCED ->
                by + " announced undo-mode work in " + there + ", which others can see before the decision";
            case DECIDED -> decision(event.outcome()) + " decided at the request of " + by + because(event.reason());
            case TOO_LATE ->
                by + " requested a different decision, but the transaction was already " + event.outcome()
                        + because(event.reason());
            case ASKED ->
                by + " found it prepared in " + there + "; the possible last resources are asked whether"
                        + " they committed it";
            case ANSWERED ->
                there + " answered that it" + (event.outcome() == Outcome.COMMITTED ? " had" : " had not")
                        + " committed the transaction";
            case TOLD -> "COMMIT decided by the last resource, as reported by " + by;
            case FINISHED ->
                (info.outcome() == Outcome.COMMITTED ? "committed in " : "rolled back in ") + there + " by " + by;
            case SESSION_ENDED -> by + " exited before this transaction finished";
        };
    }

    /** Adds the decision as the ledger knows it, if the leader does not remember who made it. */
    private void addDecision() {
        boolean known = info.outcome() == Outcome.COMMITTED || info.outcome() == Outcome.ABORTED;
        if (known && !decided && info.reason() != Reason.OPERATOR) {
            String message = decision(info.outcome()) + " decided" + because(info.reason());
            events.add(new Event(info.sinceMs(), "DECIDED", null, null, message));
        }
    }

    private static String decision(Outcome outcome) {
        return outcome == Outcome.COMMITTED ? "COMMIT" : "ABORT";
    }

    private void add(IncidentInfo incident) {
        String what = "incident " + incident.incident();
        String resource = incident.resource().value();
        events.add(new Event(
                incident.openedMs(),
                "INCIDENT_OPENED",
                null,
                resource,
                what + ", " + incident.kind() + " of " + resource + ": " + incident.evidence()));
        Closing closing = incident.closing();
        if (closing != null) {
            String message = what + " closed by " + closing.who() + ": " + closing.why();
            events.add(new Event(closing.closedMs(), "INCIDENT_CLOSED", closing.who(), resource, message));
        }
    }

    private void add(@Nullable Resolution word) {
        if (word != null) {
            String message = word.decision() + " decided by operator " + word.who() + ": " + word.why();
            events.add(new Event(word.resolvedMs(), "RESOLVED", word.who(), null, message));
        }
    }

    static String because(Reason reason) {
        return switch (reason) {
            case NONE -> "";
            case APPLICATION -> ": its application rolled it back";
            case VOTED_NO -> ": a branch could not be prepared";
            case PREPARE_UNANSWERED -> ": a database did not answer the prepare request";
            case TIMEOUT -> ": the transaction timed out";
            case SESSION_ENDED -> ": the session of the application that began it had ended";
            case OWNER_UNKNOWN -> ": the application that began it does not know it, or was disconnected";
            case BELOW_WATERMARK -> ": the application that began it had already abandoned it";
            case OPERATOR -> ": an operator decided";
            case LIMIT_REACHED -> ": a limit of the group was reached";
            case OWNER_FAILED -> ": its application failed with an error";
            case JOINED_VOTED_NO -> ": a branch of a process that had joined it could not be prepared";
            case JOINED_UNANSWERED -> ": a process that had joined it did not vote in time";
            case JOINED_SESSION_ENDED -> ": the session of a process that had joined it ended";
            case LOCK_LOST -> ": a lock that it relied on was lost";
            case DEADLOCK -> ": it was the victim of a deadlock";
        };
    }
}

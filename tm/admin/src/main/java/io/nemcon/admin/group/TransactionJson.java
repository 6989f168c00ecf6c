package io.nemcon.admin.group;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonSchemas.Inline;
import io.nemcon.admin.group.JsonSchemas.OneOf;
import io.nemcon.admin.group.JsonSchemas.Optional;
import io.nemcon.admin.rules.IncidentRules;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.Answer.JoinedSession;
import io.nemcon.core.protocol.Answer.TransactionInfo;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.node.health.Severity;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Transactions and their incidents, as {@link JsonText} writes them. */
public final class TransactionJson {
    private TransactionJson() {}

    public record Transactions(
            List<Transaction> transactions,
            @Inline Page.More more,

            @Doc(
                    "Databases that may have prepared branches of further transactions, which the group does not know yet.")
            List<UnscannedDatabase> unscanned,

            @Doc("The same as a sentence; null if there are none.") @Nullable
            String warning) {}

    public record Transaction(
            @Doc("Id of the transaction.") String tx,

            @Doc("PENDING: the last resource is being asked for the outcome. FORGOTTEN: an operator has to decide.")
            Outcome outcome,

            @Doc("Why it was rolled back.") Reason reason,

            @Doc("When it was decided or, if an operator has to decide, when it was first reported.") @Nullable
            Instant since,

            @Doc("The application that began it.") Session owner,
            @Doc("Number of branches in the decision.") int branches,

            @Doc("Number of branches that are not finished.")
            int unfinished,

            @Doc("Resources of the unfinished branches, up to 8.")
            List<String> resources,

            @Doc("Position in the list. Pass it as 'after' to continue after this row.")
            long place,

            @Inline TransactionState state) {
        static Transaction of(TransactionInfo info, TransactionState state) {
            Session owner = new Session(
                    info.gtrid().session().toString(), JsonText.nullIfEmpty(info.owner()), info.ownerAlive());
            return new Transaction(
                    info.gtrid().toString(),
                    info.outcome(),
                    info.reason(),
                    JsonText.time(info.sinceMs()),
                    owner,
                    info.branches(),
                    info.unfinished(),
                    names(info.resources()),
                    info.place(),
                    state);
        }
    }

    static List<String> names(List<ResourceName> resources) {
        return resources.stream().map(ResourceName::value).toList();
    }

    public record Session(
            @Doc("Id of the session.") String session,
            @Doc("Name of the process.") @Nullable String name,
            boolean alive) {
        static Session of(JoinedSession one) {
            return new Session(one.session().toString(), JsonText.nullIfEmpty(one.name()), one.alive());
        }
    }

    /** @param history null in the answer to a decision */
    public record TransactionDetail(
            @Inline Transaction transaction,
            @Doc("Branches that are not finished.") List<Branch> left,
            @Doc("Processes that joined it.") List<Session> joined,
            @Doc("An operator's decision.") @Nullable Resolution resolution,
            List<Incident> incidents,
            @Inline @Nullable History history) {
        static TransactionDetail of(
                Answer.TransactionDetail detail, TransactionState state, @Nullable History history) {
            Answer.Resolution resolved = detail.resolution();
            return new TransactionDetail(
                    Transaction.of(detail.info(), state),
                    detail.left().stream()
                            .map(branch -> Branch.of(detail.info(), branch))
                            .toList(),
                    detail.joined().stream().map(Session::of).toList(),
                    resolved == null
                            ? null
                            : new Resolution(
                                    resolved.decision(),
                                    Note.of(resolved.who(), resolved.why(), resolved.resolvedMs())),
                    detail.incidents().stream().map(Incident::of).toList(),
                    history);
        }
    }

    public record Branch(
            String resource,
            @Doc("Its id.") String branch,

            @Doc("The commit marker: the evidence in the database that the branch committed.") @Nullable
            String witness) {
        static Branch of(TransactionInfo info, DecidedBranch branch) {
            return new Branch(
                    branch.resource().value(),
                    branch.id(info.gtrid()).toString(),
                    branch.witness().isPresent() ? branch.witness().evidence() : null);
        }
    }

    public record Resolution(Decision decision, @Inline Note note) {}

    /** Who did something by hand, why, and when. */
    public record Note(String who, String reason, Instant at) {
        static Note of(String who, String reason, long atMs) {
            return new Note(who, reason, Instant.ofEpochMilli(atMs));
        }
    }

    public record History(
            @Doc("All its databases that the group knows of, also those in which it is finished.")
            List<String> databases,

            @Doc("Databases that may have been its last resource.")
            List<String> deciders,

            @Doc("Possible last resources that have not answered yet.")
            List<String> silent,

            @Doc("What has happened, in order. The leader remembers the newest 20,000 events of all transactions; the"
                    + " decision, incidents and an operator's decision are kept longer.")
            List<TransactionEvent> timeline,

            @Doc("Databases that may have a prepared branch of it which the group does not know.")
            List<UnscannedDatabase> unscanned,

            @Doc("The decisions that the group would accept from an operator. Only the HTTP API has this field.")
            @Optional
            @Nullable
            List<Decision> decisions) {}

    public record TransactionEvent(
            @Nullable Instant at,

            @OneOf({
                "BEGUN",
                "JOINED",
                "ANNOUNCED",
                "DECIDED",
                "TOO_LATE",
                "ASKED",
                "ANSWERED",
                "TOLD",
                "FINISHED",
                "SESSION_ENDED",
                "INCIDENT_OPENED",
                "INCIDENT_CLOSED",
                "RESOLVED"
            })
            String event,

            @Doc("Who did it.") @Nullable String by,
            @Nullable String resource,
            String words) {}

    public record Incidents(
            List<Incident> incidents, @Inline Page.More more) {}

    public record IncidentDetail(
            @Inline Incident incident,

            @Doc("All databases of its transaction that the group knows of.")
            List<String> databases,

            @Doc("Only for an open incident of the kind RESOURCE_SET_BACK.") @Optional @Nullable
            Loss loss) {}

    public record Loss(
            @Doc("False if an operator has chosen that work goes on after a loss.")
            boolean suspended,

            String summary,

            @Doc("The database has all commits up to this time.") @Nullable
            Instant completeUntil,

            @Doc("The other resources of the applications that use the database.")
            List<String> usedWith,

            @Doc("The incidents about lost branches, which are closed together with this one.")
            List<Long> lostBranches,

            @Doc("The incidents about held branches that have no decision yet.")
            List<Incident> held) {}

    public record Incident(
            @Doc("Its number.") long incident,
            IncidentKind kind,
            String resource,
            String branch,

            @Doc("The transaction that it is about.") @Nullable
            String tx,

            @Doc("What was found.") String evidence,
            Instant openedAt,
            Instant lastSeenAt,
            @Doc("How often agents have reported it.") int reports,

            @Doc("Who closed it, when and why; null while it is open.") @Nullable
            Note closing,

            String meaning,

            @Doc("What kind of problem it is, as a headline.")
            String summary,

            Severity severity,

            @Doc("The steps, each followed by its commands.")
            List<String> whatToDo) {
        public static Incident of(IncidentInfo info) {
            Answer.Closing closing = info.closing();
            return new Incident(
                    info.incident(),
                    info.kind(),
                    info.resource().value(),
                    info.branch(),
                    Advice.tx(info),
                    info.evidence(),
                    Instant.ofEpochMilli(info.openedMs()),
                    Instant.ofEpochMilli(info.lastSeenMs()),
                    info.reports(),
                    closing == null ? null : Note.of(closing.who(), closing.why(), closing.closedMs()),
                    Advice.meaning(info),
                    IncidentRules.summary(info),
                    IncidentRules.ruleOf(info).severity(),
                    Advice.whatToDo(info));
        }
    }
}

package io.nemcon.admin.group;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.Deciders;
import io.nemcon.core.protocol.Answer.TransactionDetail;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.recent.TransactionEvent;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Everything that the group knows of a transaction.
 *
 * @param deciders the databases that may have decided it instead of the group; none where the group's outcome is final
 * @param events what the leader remembers
 */
public record TransactionView(TransactionDetail detail, Deciders deciders, List<TransactionEvent> events) {

    private static final Deciders NOBODY = new Deciders(List.of(), List.of());

    public TransactionView {
        events = List.copyOf(events);
    }

    public static TransactionView ask(GroupClient client, Gtrid gtrid) throws AskFailedException, InterruptedException {
        TransactionDetail detail = client.query(new Query.Transaction(gtrid), TransactionDetail.class);
        return new TransactionView(
                detail,
                deciders(client, detail),
                GroupClient.ifAllowed("the transaction's events", () -> client.events(gtrid)));
    }

    private static Deciders deciders(GroupClient client, TransactionDetail detail)
            throws AskFailedException, InterruptedException {
        Outcome outcome = detail.info().outcome();
        if (outcome == Outcome.PENDING || outcome == Outcome.ABORTED) {
            return client.query(new DeciderQuery.DecidersOf(detail.info().gtrid()), Deciders.class);
        }
        return NOBODY;
    }

    /** Returns the names of all its databases that the group knows of, also of those in which it is finished. */
    public List<String> databases() {
        Set<String> names = new TreeSet<>(TransactionJson.names(detail.info().resources()));
        detail.left().forEach(branch -> names.add(branch.resource().value()));
        detail.incidents().forEach(incident -> names.add(incident.resource().value()));
        events.stream()
                .filter(event -> event.what() != TransactionEvent.What.ANSWERED || event.outcome() == Outcome.COMMITTED)
                .map(TransactionEvent::resource)
                .filter(name -> !name.isEmpty())
                .forEach(names::add);
        return List.copyOf(names);
    }

    public TransactionJson.TransactionDetail json() {
        return TransactionJson.TransactionDetail.of(
                detail,
                new TransactionJson.History(
                        databases(),
                        TransactionJson.names(deciders.resources()),
                        TransactionJson.names(deciders.silent()),
                        new TimeLine(detail, events).events()));
    }
}

package io.nemcon.cli.group;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.Deciders;
import io.nemcon.core.protocol.Answer.TransactionDetail;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.recent.TransactionEvent;
import java.util.List;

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
        return new TransactionView(detail, deciders(client, detail), client.events(gtrid));
    }

    /** A group of an older release knows of no deciders. */
    private static Deciders deciders(GroupClient client, TransactionDetail detail) throws InterruptedException {
        Outcome outcome = detail.info().outcome();
        if (outcome == Outcome.PENDING || outcome == Outcome.ABORTED) {
            try {
                return client.query(new DeciderQuery.DecidersOf(detail.info().gtrid()), Deciders.class);
            } catch (AskFailedException unknown) {
                return NOBODY;
            }
        }
        return NOBODY;
    }

    public TransactionJson.TransactionDetail json() {
        return TransactionJson.TransactionDetail.of(
                detail,
                new TransactionJson.History(
                        TransactionJson.names(deciders.resources()),
                        TransactionJson.names(deciders.silent()),
                        new TimeLine(detail, events).events()));
    }
}

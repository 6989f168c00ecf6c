package io.nemcon.admin;

import io.nemcon.admin.group.Advice;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.Lookups;
import io.nemcon.admin.group.TransactionJson;
import io.nemcon.admin.group.TransactionView;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.IncidentKind;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An incident with the databases of its transaction.
 *
 * @param databases all that the group knows of, in the order of their names; the incident's own one is among them
 * @param loss null unless it is an open incident about lost commits
 */
public record IncidentView(
        IncidentInfo incident,
        List<String> databases,
        @Nullable Loss loss) {

    /** Fails if there is no such incident. */
    public static IncidentView ask(GroupClient client, long id) throws AskFailedException, InterruptedException {
        IncidentInfo incident = Lookups.incident(client, id);
        Set<String> databases = new TreeSet<>(Set.of(incident.resource().value()));
        String tx = Advice.tx(incident);
        Gtrid gtrid = Gtrid.parse(tx == null ? incident.branch() : tx);
        if (gtrid != null) {
            databases.addAll(TransactionView.ask(client, gtrid.toString()).databases());
        }
        boolean isLoss = incident.kind() == IncidentKind.RESOURCE_SET_BACK && incident.closing() == null;
        return new IncidentView(incident, List.copyOf(databases), isLoss ? Loss.ask(client, incident) : null);
    }

    public TransactionJson.IncidentDetail json() {
        return new TransactionJson.IncidentDetail(
                TransactionJson.Incident.of(incident), databases, loss == null ? null : loss.json());
    }
}

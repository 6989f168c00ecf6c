package io.nemcon.core.ledger;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.CommandCodec;
import io.nemcon.core.protocol.LedgerVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps the names of all databases of a transaction that is unfinished or has an incident, so that an operator sees
 * where to compare the data. No decision depends on them.
 */
record UsedDatabases(Ledger ledger) {

    /** Gives a new incident the databases of its transaction, which may be finished before the incident is closed. */
    void opened(Answer.IncidentInfo incident) {
        BranchId branch = BranchId.parse(incident.branch());
        Gtrid gtrid = branch == null ? Gtrid.parse(incident.branch()) : branch.gtrid();
        Transactions.Transaction transaction = gtrid == null ? null : ledger.transactions.find(gtrid);
        if (transaction != null && ledger.version >= LedgerVersions.WITH_USED_DATABASES) {
            List<ResourceName> names = new ArrayList<>(transaction.otherDatabases);
            transaction.branches.forEach(left -> names.add(left.resource()));
            ledger.incidents.addDatabases(incident.incident(), names);
        }
    }

    /** See {@link DeciderCommand.UsedDatabases}. */
    void reported(Gtrid gtrid, List<ResourceName> names) {
        Transactions.Transaction transaction = ledger.transactions.find(gtrid);
        if (transaction != null) {
            names.forEach(name -> add(transaction.otherDatabases, name));
        }
        ledger.incidents.openAbout(gtrid).forEach(open -> ledger.incidents.addDatabases(open.incident(), names));
    }

    static void add(List<ResourceName> names, ResourceName name) {
        if (names.size() < CommandCodec.BRANCHES_MAX && !names.contains(name)) {
            names.add(name);
        }
    }

    /** Returns the databases of a transaction that have neither an unfinished branch of it nor an incident about it. */
    List<ResourceName> finished(Gtrid gtrid) {
        Set<ResourceName> names = new TreeSet<>();
        List<Answer.IncidentInfo> incidents = ledger.incidents.about(gtrid).toList();
        incidents.forEach(incident -> names.addAll(ledger.incidents.databasesOf(incident.incident())));
        Transactions.Transaction transaction = ledger.transactions.find(gtrid);
        if (transaction != null) {
            names.addAll(transaction.otherDatabases);
            transaction.branches.forEach(left -> names.remove(left.resource()));
        }
        incidents.forEach(incident -> names.remove(incident.resource()));
        return List.copyOf(names);
    }

    boolean isEmpty() {
        return ledger.incidents.databases().isEmpty()
                && ledger.transactions.all().stream().allMatch(transaction -> transaction.otherDatabases.isEmpty());
    }

    void writeTo(ByteWriter out) {
        ledger.transactions.all().forEach(transaction -> DecidersSnapshot.write(out, transaction.otherDatabases));
        out.writeVar(ledger.incidents.databases().size());
        ledger.incidents
                .databases()
                .forEach((incident, names) -> DecidersSnapshot.write(out.writeVar(incident), names));
    }

    void readFrom(ByteReader in) {
        for (Transactions.Transaction transaction : ledger.transactions.all()) {
            DecidersSnapshot.read(in, CommandCodec.BRANCHES_MAX, transaction.otherDatabases);
        }
        for (int left = in.readCount(in.remaining()); left > 0; left--) {
            long incident = in.readVar();
            List<ResourceName> names = new ArrayList<>();
            DecidersSnapshot.read(in, CommandCodec.BRANCHES_MAX, names);
            ledger.incidents.addDatabases(incident, names);
        }
    }
}

package io.nemcon.client;

import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import java.util.List;

/** The risks of a client whose ledger is in a temporary folder. */
public final class ListedRisks {
    private ListedRisks() {}

    /** Leaves out the note that depends on the file system of this machine's temporary folder. */
    public static List<Risk> of(Nemcon nemcon) {
        return nemcon.risks().list().stream()
                .filter(risk -> risk.kind() != RiskKind.EPHEMERAL_LEDGER)
                .toList();
    }
}

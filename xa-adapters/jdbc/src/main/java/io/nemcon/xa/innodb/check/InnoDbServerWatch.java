package io.nemcon.xa.innodb.check;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.innodb.connection.ConnectionOwners;
import io.nemcon.xa.innodb.connection.Drivers;
import io.nemcon.xa.innodb.connection.Owner;
import io.nemcon.xa.innodb.inspection.InnoDbInspection;
import io.nemcon.xa.internal.DatabaseRisks;
import io.nemcon.xa.internal.RepeatedChecks;
import io.nemcon.xa.internal.WritableServers;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.Mode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Finds the risks of MariaDB and MySQL servers that appear after the start, in two-phase and undo mode. Thread-safe. */
public final class InnoDbServerWatch {

    private final DatabaseRisks risks;
    private final RepeatedChecks checks;

    public InnoDbServerWatch(AdapterSettings settings) {
        this.risks = new DatabaseRisks(settings);
        Set<RiskKind> kinds = EnumSet.of(RiskKind.SEVERAL_SERVERS, RiskKind.UNFORCED_COMMITS);
        if (settings.mode() != Mode.UNDO) {
            kinds.addAll(Set.of(RiskKind.UNSAFE_REPLICATION, RiskKind.DATABASE_PROXY));
        }
        this.checks = new RepeatedChecks(settings, kinds, () -> ask(settings));
    }

    /** See {@link RepeatedChecks#beforeBranch}. */
    public void beforeBranch() {
        checks.beforeBranch();
    }

    /** Reports a proxy before the connection of a two-phase branch. Sends nothing. */
    public void checkDirect(Connection connection, Owner owner) {
        if (!ConnectionOwners.isDirect(connection, owner)) {
            risks.report(RiskKind.DATABASE_PROXY, MySqlChecks.BEHIND_A_PROXY.wordsAndFix());
        }
    }

    public void close() {
        checks.close();
    }

    private static List<Finding> ask(AdapterSettings settings) throws SQLException {
        List<Finding> findings = new ArrayList<>(WritableServers.check(settings));
        try (InnoDbInspection server = InnoDbInspection.open(settings)) {
            if (settings.mode() == Mode.UNDO) {
                findings.addAll(new ServerChecks(server).runForUndo());
            } else if (Drivers.isMariaDb(settings.url())) {
                findings.addAll(new ServerChecks(server).runForSettings());
                MySqlChecks.checkProxy(server).ifPresent(findings::add);
            } else {
                findings.addAll(MySqlChecks.checkSettings(server));
            }
        }
        return findings;
    }
}

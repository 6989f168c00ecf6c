package io.nemcon.harness.database;

import io.nemcon.fixtures.database.BaseBackup;
import io.nemcon.fixtures.database.Standby;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** The streaming standby of a bank on PostgreSQL. */
record PostgresBankStandby(PostgresBankServer bank, Standby standby) implements BankStandby {

    @Override
    public void cutOff() throws IOException, SQLException {
        standby.cutOff();
    }

    @Override
    public void reconnect() throws IOException, SQLException {
        standby.reconnect();
    }

    @Override
    public void awaitCaughtUp() throws IOException, SQLException {
        standby.awaitCaughtUp();
    }

    @Override
    public Promotion failOver() throws IOException, SQLException {
        standby.promote();
        try (BankServer promoted = bank.on(standby.server())) {
            List<String> prepared = promoted.prepared();
            BaseBackup oldFiles = standby.failOver();
            return new Promotion(prepared, () -> bank.on(oldFiles.open()));
        }
    }

    @Override
    public void close() {
        standby.close();
    }
}

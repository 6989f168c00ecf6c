package io.nemcon.harness.database;

import io.nemcon.fixtures.database.InnoDbPair;
import io.nemcon.fixtures.database.InnoDbServer;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** The replica of a bank on MariaDB or MySQL. */
record InnoDbBankStandby(InnoDbBankServer bank, InnoDbPair pair) implements BankStandby {

    @Override
    public void cutOff() throws IOException, SQLException {
        pair.cutOff();
    }

    @Override
    public void reconnect() throws IOException, SQLException {
        pair.reconnect();
    }

    @Override
    public void awaitCaughtUp() throws IOException, SQLException {
        pair.awaitCaughtUp();
    }

    @Override
    public Promotion failOver() throws IOException, SQLException {
        InnoDbServer former = pair.primary();
        former.process().crash();
        pair.replica().execute("STOP REPLICA");
        List<String> prepared = bank.preparedOn(pair.replica());
        pair.promote();
        bank.evictConnections();
        return new Promotion(prepared, () -> {
            former.startAgain();
            return bank.on(former);
        });
    }

    @Override
    public void beginSwitchover() throws IOException {
        pair.beginSwitchover();
    }

    @Override
    public void completeSwitchover() throws IOException, SQLException {
        pair.completeSwitchover();
        bank.evictConnections();
    }

    /** Does nothing, because the replica ends with its bank server. */
    @Override
    public void close() {}
}

package io.nemcon.torture.matrix;

import io.nemcon.harness.database.BankDatabase;
import io.nemcon.torture.ledger.Backlog;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** What the {@link Judge} reads of the processes and databases in which cells run. */
interface JudgedWorld {

    Book book();

    List<BankDatabase> banks();

    long money() throws SQLException;

    int prepared() throws SQLException;

    /** Returns what the ledger has left; empty if it does not answer now. */
    Optional<Backlog> ledger() throws IOException, InterruptedException;

    /** Whether the process that began the transaction is still alive. */
    boolean lives(MatrixTransaction entry);

    /** Describes the ends of processes that nobody had ended. */
    List<String> obituaries();
}

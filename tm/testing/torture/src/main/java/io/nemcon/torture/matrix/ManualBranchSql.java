package io.nemcon.torture.matrix;

import io.nemcon.core.id.BranchId;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.DatabaseKind;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.Locale;

/** Prepares and rolls back branches manually, as an administrator would, in the SQL of each database. */
enum ManualBranchSql {
    POSTGRESQL {
        @Override
        void createTableThatFailsPrepare(BankDatabase bank) throws SQLException {
            PlainSql.execute(
                    bank.plain(),
                    "CREATE TABLE refused (id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, account INT REFERENCES"
                            + " account (id) DEFERRABLE INITIALLY DEFERRED)");
        }

        @Override
        void prepare(BankDatabase bank, BranchId branch, String sql) throws SQLException {
            PlainSql.execute(bank.plain(), "BEGIN", sql, "PREPARE TRANSACTION 'nemcon:" + branch + "'");
        }

        @Override
        void rollBack(BankDatabase bank, BranchId branch) throws SQLException {
            PlainSql.execute(bank.plain(), "ROLLBACK PREPARED 'nemcon:" + branch + "'");
        }
    },

    MYSQL {
        /** MySQL has no deferred constraints, so a trigger rejects the insert of the branch's commit marker instead. */
        @Override
        void createTableThatFailsPrepare(BankDatabase bank) throws SQLException {
            PlainSql.execute(
                    bank.plain(),
                    "CREATE TABLE refused (id INT AUTO_INCREMENT PRIMARY KEY, account INT)",
                    "CREATE TABLE nemcon_witness (branch VARCHAR(96) NOT NULL PRIMARY KEY, outcome CHAR(1) NOT NULL,"
                            + " prepared_at NUMERIC(18) NOT NULL)",
                    "CREATE TRIGGER refuse BEFORE INSERT ON nemcon_witness FOR EACH ROW BEGIN SELECT COUNT(*) INTO"
                            + " @refused FROM refused; IF @refused > 0 THEN SIGNAL SQLSTATE '45000'; END IF; END");
        }

        @Override
        void prepare(BankDatabase bank, BranchId branch, String sql) throws SQLException {
            String xid = xid(branch);
            PlainSql.execute(bank.plain(), "XA START " + xid, sql, "XA END " + xid, "XA PREPARE " + xid);
        }

        @Override
        void rollBack(BankDatabase bank, BranchId branch) throws SQLException {
            PlainSql.execute(bank.plain(), "XA ROLLBACK " + xid(branch));
        }

        private String xid(BranchId branch) {
            HexFormat hex = HexFormat.of();
            String bqual = hex.formatHex(branch.bqual()) + "-" + hex.toHexDigits(branch.formatId());
            return String.format(
                            Locale.ROOT, "'%-64s','%-64s',%d", "nemcon-" + branch.gtrid(), bqual, Integer.MAX_VALUE)
                    .replace(' ', '-');
        }
    };

    static ManualBranchSql of(DatabaseKind kind) {
        return valueOf(kind.name());
    }

    /**
     * Creates the table {@code refused}. A transaction can insert an invalid row into it, but then fails to prepare.
     */
    abstract void createTableThatFailsPrepare(BankDatabase bank) throws SQLException;

    /** Executes the statement in a new branch, and leaves that branch prepared. */
    abstract void prepare(BankDatabase bank, BranchId branch, String sql) throws SQLException;

    abstract void rollBack(BankDatabase bank, BranchId branch) throws SQLException;
}

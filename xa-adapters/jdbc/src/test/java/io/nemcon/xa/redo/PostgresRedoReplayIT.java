package io.nemcon.xa.redo;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.ChangedRow;
import io.nemcon.xa.redo.file.ChangedTable;
import io.nemcon.xa.redo.file.RedoFiles;
import io.nemcon.xa.redo.file.RedoFolder;
import io.nemcon.xa.spi.Adapters;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.install.UndoSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the replay of committed transactions into a PostgreSQL database that has lost them. A transaction is replayed
 * only if its rows still have the values that it originally found.
 */
class PostgresRedoReplayIT {

    private static final ChangedTable ACCOUNT =
            new ChangedTable("public", "account", List.of("id", "owner", "balance", "about"));
    private static final ChangedTable TRANSFER = new ChangedTable("public", "Transfer", List.of("id", "account", "at"));
    private final String url = TestPostgres.ownerUrl("redo_put_back", TestPostgres.port());

    @TempDir
    Path folder;

    /** Replaying the redo log needs the privilege to disable triggers. */
    @BeforeAll
    static void grantPrivilegeToDisableTriggers() throws Exception {
        TestPostgres.allowOwnerToDisableTriggers(true);
    }

    @AfterAll
    static void revokePrivilegeToDisableTriggers() throws Exception {
        TestPostgres.allowOwnerToDisableTriggers(false);
    }

    @BeforeEach
    void createTables() throws Exception {
        TestPostgres.resetDatabase("redo_put_back");
        TestPostgres.execute(
                url,
                "drop schema if exists nemcon, nemcon_settled, nemcon_locked cascade",
                "create table account (id bigint generated always as identity primary key, owner text unique, balance"
                        + " numeric(12,2) not null, about jsonb)",
                "create table \"Transfer\" (id bigserial primary key, account bigint references account, at"
                        + " timestamptz)",
                "insert into account (owner, balance) values ('ann', 100), ('bob', 50)");
        try (Connection owner = DriverManager.getConnection(url);
                Statement statement = owner.createStatement()) {
            UndoSchema.Choice all = new UndoSchema.Choice(List.of(), UndoSchema.Capture.UNDO, List.of());
            for (UndoSchema.Step step :
                    Adapters.forUrl(url).undoSchema().install(owner, all).steps()) {
                statement.execute(step.sql());
            }
        }
    }

    private static ChangedBranch branch(int number, ChangedRow... rows) {
        BranchId id =
                BranchId.of(new Gtrid(new GroupId(7), 1, new SessionId(3), number), new ResourceName("orders"), 1);
        return new ChangedBranch(id, number, "shop", 1_000L * number, List.of(rows));
    }

    private static ChangedRow balanceUpdate(String owner, int id, String oldBalance, String newBalance) {
        return new ChangedRow(
                ACCOUNT,
                ChangedRow.values("" + id, owner, oldBalance, null),
                ChangedRow.values("" + id, owner, newBalance, "{\"a\": 1}"));
    }

    private List<Redo.Result> writeAndReplay(boolean dryRun, ChangedBranch... branches) throws Exception {
        return writeAndReplay(url, dryRun, branches);
    }

    private List<Redo.Result> writeAndReplay(String login, boolean dryRun, ChangedBranch... branches) throws Exception {
        try (RedoFolder written = new RedoFolder(folder, "orders", Duration.ofDays(1), Long.MAX_VALUE)) {
            written.append(List.of(branches), new RedoFolder.Source<IOException>() {
                @Override
                public String describeDatabase() {
                    return "";
                }

                @Override
                public long nowMs() {
                    return 1;
                }
            });
        }
        RedoFiles files = RedoFiles.findIn(List.of(folder), "orders");
        List<Redo.Result> results = new ArrayList<>();
        try (Redo redo = new Redo(DriverManager.getConnection(login), url)) {
            Redo.Lost missing = redo.findLostBranches(files, new Redo.Choice(0, null));
            redo.replay(files, missing, 0, dryRun, results::add);
        }
        return results;
    }

    private String queryBalances() throws Exception {
        return TestPostgres.selectValue(url, "select string_agg(owner || balance, ' ' order by id) from account");
    }

    @Test
    void ownerCanReplayAfterSuperuserHas() throws Exception {
        writeAndReplay(TestPostgres.asAdmin(url), false, branch(1, balanceUpdate("ann", 1, "100.00", "90.00")));
        writeAndReplay(false, branch(2, balanceUpdate("bob", 2, "50.00", "60.00")));

        assertThat(queryBalances()).isEqualTo("ann90.00 bob60.00");
    }

    @Test
    void missingBranchesAreReplayedInOrderExactlyOnce() throws Exception {
        ChangedRow opened = new ChangedRow(ACCOUNT, ChangedRow.values(), ChangedRow.values("7", "eve", "1.00", null));
        ChangedRow transfer = new ChangedRow(
                TRANSFER, ChangedRow.values(), ChangedRow.values("12", "7", "2026-12-21 20:00:00.123456+00"));
        ChangedBranch[] lost = {
            branch(1, balanceUpdate("ann", 1, "100.00", "90.00")),
            branch(2, opened, transfer),
            branch(3, balanceUpdate("eve", 7, "1.00", "11.00"))
        };

        assertThat(writeAndReplay(true, lost)).hasSize(3).allMatch(Redo.Result::isReplayed);
        assertThat(queryBalances()).as("after a rehearsal").isEqualTo("ann100.00 bob50.00");
        assertThat(writeAndReplay(false, lost)).hasSize(3).allMatch(Redo.Result::isReplayed);
        assertThat(queryBalances()).isEqualTo("ann90.00 bob50.00 eve11.00");
        assertThat(writeAndReplay(false, lost)).isEmpty();

        TestPostgres.execute(url, "insert into account (owner, balance) values ('new', 0)");
        assertThat(TestPostgres.selectValue(url, "select id from account where owner = 'new'"))
                .isEqualTo("8");
        assertThat(TestPostgres.selectValue(url, "select nextval('\"Transfer_id_seq\"')"))
                .isEqualTo("13");
        assertThat(TestPostgres.selectValue(url, "select nextval('nemcon.image_seq')"))
                .isEqualTo("4");
    }

    /** A trigger with ENABLE ALWAYS fires even though the replay disables the other triggers. */
    @Test
    void branchIsSkippedIfTriggerAltersReplayedRow() throws Exception {
        TestPostgres.execute(
                url,
                "create or replace function fee() returns trigger language plpgsql as $$ begin"
                        + " update public.account set balance = balance - 1 where id = new.account; return null; end $$",
                "create trigger fee after insert on \"Transfer\" for each row execute function fee()",
                "alter table \"Transfer\" enable always trigger fee");
        ChangedRow transfer = new ChangedRow(TRANSFER, ChangedRow.values(), ChangedRow.values("1", "1", null));

        List<Redo.Result> results = writeAndReplay(
                false,
                branch(1, balanceUpdate("ann", 1, "100.00", "90.00"), transfer),
                branch(2, balanceUpdate("bob", 2, "50.00", "60.00")));

        assertThat(results).extracting(Redo.Result::isReplayed).containsExactly(false, true);
        assertThat(results.get(0).differences().toString())
                .contains("public.account id=1: a trigger, a rule or a column's type has altered the row that the"
                        + " replay wrote")
                .contains("balance is '89.00', the transaction found '100.00' and left '90.00'");
        assertThat(queryBalances()).isEqualTo("ann100.00 bob60.00");
    }

    @Test
    void standaloneSequencesAdvancePastReplayedValues() throws Exception {
        TestPostgres.execute(
                url,
                "drop sequence if exists \"it's next\", countdown cascade",
                "create sequence \"it's next\"",
                "create sequence countdown increment by -1",
                "create table ticket (id int primary key default nextval('\"it''s next\"'),"
                        + " turn bigint default nextval('countdown'), label text default 'no. ' || nextval('countdown'))");
        ChangedTable ticket = new ChangedTable("public", "ticket", List.of("id", "turn", "label"));

        assertThat(writeAndReplay(
                        false,
                        branch(1, new ChangedRow(ticket, ChangedRow.values(), ChangedRow.values("1", "-7", "no. -6")))))
                .allMatch(Redo.Result::isReplayed);

        assertThat(TestPostgres.selectValue(url, "select nextval('\"it''s next\"') || ' ' || nextval('countdown')"))
                .isEqualTo("2 -8");
    }

    @Test
    void rowConflictSkipsItsWholeBranchButNotOtherBranches() throws Exception {
        List<Redo.Result> results = writeAndReplay(
                false,
                branch(1, balanceUpdate("ann", 1, "100.00", "90.00"), balanceUpdate("bob", 2, "40.00", "50.00")),
                branch(2, balanceUpdate("ann", 1, "100.00", "80.00")),
                branch(3, balanceUpdate("ann", 1, "90.00", "95.00")));

        assertThat(results).extracting(Redo.Result::isReplayed).containsExactly(false, true, false);
        assertThat(results.get(0).differences().toString())
                .isEqualTo("[public.account id=2: the row has been changed since: balance is '50.00', the transaction"
                        + " found"
                        + " '40.00' and left '50.00']");
        assertThat(queryBalances()).isEqualTo("ann80.00 bob50.00");
    }

    @Test
    void batchReplaySkipsOnlyConflictingBranch() throws Exception {
        ChangedBranch[] lost = new ChangedBranch[450];
        int balance = 50;
        for (int i = 0; i < lost.length; i++) {
            ChangedRow deposit = new ChangedRow(
                    ACCOUNT,
                    ChangedRow.values("2", "bob", balance + ".00", null),
                    ChangedRow.values("2", "bob", balance + 1 + ".00", null));
            boolean conflicts = i == 220;
            lost[i] = conflicts
                    ? branch(i + 1, deposit, balanceUpdate("ann", 1, "1.00", "2.00"))
                    : branch(i + 1, deposit);
            balance += conflicts ? 0 : 1;
        }

        List<Redo.Result> results = writeAndReplay(false, lost);

        assertThat(results)
                .extracting(result -> result.branch().prepareOrder())
                .isSorted()
                .hasSize(lost.length);
        assertThat(results)
                .filteredOn(result -> !result.isReplayed())
                .singleElement()
                .satisfies(result -> assertThat(result.branch().prepareOrder()).isEqualTo(221));
        assertThat(queryBalances()).isEqualTo("ann100.00 bob499.00");
        assertThat(writeAndReplay(false, lost)).hasSize(1);
    }

    @Test
    void replayRefusesForeignKeyViolations() throws Exception {
        ChangedRow orphan = new ChangedRow(TRANSFER, ChangedRow.values(), ChangedRow.values("12", "7", null));
        ChangedRow parentDelete =
                new ChangedRow(ACCOUNT, ChangedRow.values("1", "ann", "100.00", null), ChangedRow.values());
        TestPostgres.execute(url, "insert into \"Transfer\" (account) values (1)");

        List<Redo.Result> results = writeAndReplay(false, branch(1, orphan), branch(2, parentDelete));

        assertThat(results.get(0).differences().toString())
                .contains("public.Transfer id=12: foreign key")
                .contains("is missing");
        assertThat(results.get(1).differences().toString()).contains("still refer to this row");
        assertThat(queryBalances()).isEqualTo("ann100.00 bob50.00");
    }

    @Test
    void replayExplainsRejectedDuplicateAndMissingRowsAndDroppedTables() throws Exception {
        ChangedRow takenName =
                new ChangedRow(ACCOUNT, ChangedRow.values(), ChangedRow.values("7", "ann", "1.00", null));
        ChangedRow existingRow =
                new ChangedRow(ACCOUNT, ChangedRow.values(), ChangedRow.values("1", "ann", "100.00", null));
        ChangedRow missingRow = new ChangedRow(ACCOUNT, ChangedRow.values("9", "x", "0.00", null), ChangedRow.values());
        ChangedRow noTable = new ChangedRow(
                new ChangedTable("public", "dropped", List.of("id")), ChangedRow.values(), ChangedRow.values("1"));

        assertThat(writeAndReplay(
                        false, branch(1, takenName), branch(2, existingRow), branch(3, missingRow), branch(4, noTable)))
                .extracting(result -> result.differences().toString())
                .satisfiesExactly(
                        message -> assertThat(message)
                                .contains("the database rejected the replayed change")
                                .contains("account_owner_key"),
                        message -> assertThat(message)
                                .contains("the row already exists, exactly as the transaction inserted" + " it"),
                        message -> assertThat(message).contains("public.account id=9: the row no longer exists"),
                        message -> assertThat(message).contains("public.dropped: the table no longer exists"));
    }

    @Test
    void replayEnforcesDeferrableUniqueKeyDespiteDisabledTriggers() throws Exception {
        TestPostgres.execute(
                url,
                "alter table account drop constraint account_owner_key",
                "alter table account add constraint one_owner unique (owner) deferrable initially deferred",
                "select nemcon.note_manifests()");
        ChangedRow takenName =
                new ChangedRow(ACCOUNT, ChangedRow.values(), ChangedRow.values("7", "ann", "1.00", null));
        ChangedRow rename = new ChangedRow(
                ACCOUNT, ChangedRow.values("1", "ann", "100.00", null), ChangedRow.values("1", "eve", "100.00", null));

        List<Redo.Result> results = writeAndReplay(false, branch(1, takenName), branch(2, takenName, rename));

        assertThat(results.get(0).differences().toString())
                .isEqualTo("[public.account id=7: another row has the same value for unique key one_owner]");
        assertThat(results.get(1).differences()).isEmpty();
    }

    private void insertBranchRecord(ChangedBranch branch, String state) throws Exception {
        HexFormat hex = HexFormat.of();
        TestPostgres.execute(
                url,
                String.format(
                        "insert into nemcon.branch (tx, gtrid, bqual, state) values ('%d', '\\x%s', '\\x%s', '%s')",
                        branch.prepareOrder(),
                        hex.formatHex(branch.id().gtrid().toBytes()),
                        hex.formatHex(branch.id().bqual()),
                        state));
    }

    @Test
    void branchPreparedAtBackupTimeIsMarkedCommittedWithoutReplayingRows() throws Exception {
        ChangedBranch prepared = branch(1, balanceUpdate("ann", 1, "100.00", "90.00"));
        ChangedBranch undone = branch(2, balanceUpdate("ann", 1, "90.00", "80.00"));
        insertBranchRecord(prepared, "V");
        insertBranchRecord(undone, "R");

        assertThat(writeAndReplay(false, prepared, undone))
                .extracting(Redo.Result::isReplayed)
                .containsExactly(true, false);
        assertThat(queryBalances()).isEqualTo("ann100.00 bob50.00");
        assertThat(TestPostgres.selectValue(url, "select state from nemcon.branch where tx = '1'"))
                .isEqualTo("C");
    }
}

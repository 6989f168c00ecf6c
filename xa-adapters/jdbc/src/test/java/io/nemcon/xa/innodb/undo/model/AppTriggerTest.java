package io.nemcon.xa.innodb.undo.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.Tokens;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which triggers of the application make a branch rehearse its undo. */
class AppTriggerTest {

    private static final List<WatchedTable> GUARDED = List.of(table("journal", true), table("mirror", false));
    private static final List<String> OBJECTS = List.of("journal", "mirror", "unguarded", "checked");

    private static WatchedTable table(String name, boolean autoIncrement) {
        Column id = new Column("id", 1, "int", "int", null, null, 0, false, false, false, autoIncrement);
        UniqueKey key = new UniqueKey("PRIMARY", 1, List.of(new UniqueKey.Part(id, 0)), false);
        return new WatchedTable(
                name, 1, "InnoDB", false, false, List.of(id), List.of(key), List.of(), List.of(), List.of());
    }

    private static boolean mayFail(String body) {
        return AppTrigger.of(
                        "trigger",
                        "AFTER",
                        "UPDATE",
                        Tokens.of(body, SqlDialect.MYSQL),
                        new AppTrigger.Database("shop", OBJECTS, Map.of()))
                .mayFailUndo(GUARDED);
    }

    @Test
    void triggersThatOnlySetColumnsAppendToJournalOrSkipUndoNeedNoUndoDryRun() {
        assertThat(List.of(
                        "SET NEW.changed = NOW(), NEW.mirror = OLD.`checked`",
                        "begin -- don't signal\n insert into `journal` (what) values ('update of mirror'); end",
                        "BEGIN DECLARE n INT; IF @nemcon_undoing IS NULL THEN SIGNAL SQLSTATE '45000'; END IF; END"))
                .noneMatch(AppTriggerTest::mayFail);
    }

    @Test
    void triggersThatMayFailDuringUndoNeedUndoDryRun() {
        assertThat(List.of(
                        "begin /* it's final */ signal sqlstate '45000'; end",
                        "insert into Mirror values (new.id)",
                        "insert into unguarded values (new.id)",
                        "insert into journal (who) values (@app_user)",
                        "update journal set n = n - 1",
                        "set new.n = checked(new.n)",
                        "set new.n = other.limited(new.n)",
                        "if @nemcon_undoing is not null then call complain(); end if"))
                .allMatch(AppTriggerTest::mayFail);
    }
}

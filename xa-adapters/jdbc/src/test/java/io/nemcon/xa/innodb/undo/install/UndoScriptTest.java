package io.nemcon.xa.innodb.undo.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.dialect.MariaDbDialect;
import io.nemcon.xa.innodb.undo.dialect.MySqlDialect;
import io.nemcon.xa.innodb.undo.install.TriggerMemory.TableCache;
import io.nemcon.xa.innodb.undo.model.AppTrigger;
import io.nemcon.xa.innodb.undo.model.Column;
import io.nemcon.xa.innodb.undo.model.Reference;
import io.nemcon.xa.innodb.undo.model.UniqueKey;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.text.SqlDialect;
import io.nemcon.xa.text.Tokens;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * MariaDB's script is the one that went through the long proofs. Whoever changes it on purpose runs these again, and
 * stores the new one.
 */
class UndoScriptTest {

    private static final Column ID = number("id", 1, false);
    private static final Column MAIL = new Column(
            "mail", 2, "varchar(50)", "varchar", "utf8mb4", "utf8mb4_general_ci", 200, true, false, false, false);
    private static final Column OWNER = number("owner", 2, true);
    private static final Column CHANGED =
            new Column("changed", 3, "timestamp(6)", "timestamp", null, null, 0, false, false, true, false);

    private static final Reference OWNED = new Reference("owned", "pet", List.of("owner"), "person", List.of("id"), "");

    private static Column number(String name, int position, boolean nullable) {
        return new Column(name, position, "int(11)", "int", null, null, 0, nullable, false, false, false);
    }

    private static UniqueKey key(String name, int number, Column column) {
        return new UniqueKey(name, number, List.of(new UniqueKey.Part(column, 0)), false);
    }

    private static WatchedTable table(
            String name,
            int number,
            List<Column> columns,
            List<UniqueKey> keys,
            List<Reference> toParents,
            List<Reference> toChildren,
            List<AppTrigger> triggers) {
        return new WatchedTable(name, number, "InnoDB", false, false, columns, keys, toParents, toChildren, triggers);
    }

    private static final List<WatchedTable> TABLES = List.of(
            table(
                    "person",
                    1,
                    List.of(ID, MAIL),
                    List.of(key("PRIMARY", 1, ID), key("mail", 2, MAIL)),
                    List.of(),
                    List.of(OWNED),
                    List.of()),
            table(
                    "pet",
                    2,
                    List.of(ID, OWNER, CHANGED),
                    List.of(key("PRIMARY", 1, ID)),
                    List.of(OWNED),
                    List.of(),
                    List.of(AppTrigger.of(
                            "stamp",
                            "BEFORE",
                            "UPDATE",
                            Tokens.of("call stamp(new.changed)", SqlDialect.MYSQL),
                            new AppTrigger.Database("shop", List.of("stamp"), Map.of())))));

    @Test
    void generatedMariaDbScriptMatchesStoredScript() throws Exception {
        String script = InnoDbUndoSchema.guarding(new MariaDbDialect(), TABLES, "@@transaction_isolation").stream()
                .map(Step::sql)
                .collect(Collectors.joining("\n;;\n", "", "\n"));

        assertThat(script).isEqualTo(stored());
    }

    @Test
    void generatedScriptHasTheSameDigitsInAnArabicLocale() throws Exception {
        Locale before = Locale.getDefault(Locale.Category.FORMAT);
        Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG"));
        try {
            generatedMariaDbScriptMatchesStoredScript();
        } finally {
            Locale.setDefault(Locale.Category.FORMAT, before);
        }
    }

    @Test
    void cascadesThatReachManyTablesGetAWarningAboutMemory() {
        List<WatchedTable> family = new ArrayList<>();
        List<Reference> toChildren = new ArrayList<>();
        List<UniqueKey> keys = List.of(key("PRIMARY", 1, ID));
        for (int number = 2; number <= 400; number++) {
            String name = "pet" + number;
            Reference owned = new Reference(name, name, List.of("owner"), "person", List.of("id"), "ON DELETE CASCADE");
            toChildren.add(owned);
            family.add(table(name, number, List.of(ID, OWNER), keys, List.of(owned), List.of(), List.of()));
        }
        family.add(table("person", 1, List.of(ID), keys, List.of(), toChildren, List.of()));

        assertThat(TriggerMemory.warning(new MariaDbDialect(), family))
                .hasValueSatisfying(warning -> assertThat(warning).contains("a write to person", "MB of memory"));
        assertThat(TriggerMemory.warning(new MariaDbDialect(), TABLES)).isEmpty();
    }

    @Test
    void theTableCacheIsEstimatedByItsPartitionsAndLimitedByItsSize() {
        List<WatchedTable> tables = new ArrayList<>();
        for (int number = 1; number <= 32; number++) {
            List<UniqueKey> keys = List.of(key("PRIMARY", 1, ID));
            tables.add(table("t" + number, number, List.of(ID, MAIL), keys, List.of(), List.of(), List.of()));
        }
        Dialect dialect = new MySqlDialect(Set.of());

        assertThat(TriggerMemory.cacheWarning(dialect, tables, new TableCache(4000, 16)))
                .hasValueSatisfying(warning -> assertThat(warning)
                        .containsPattern("about [34]\\d\\d MB for 32 tables")
                        .contains("table_open_cache = 4000"));
        assertThat(TriggerMemory.cacheWarning(dialect, tables, new TableCache(4000, 2)))
                .isEmpty();
        assertThat(TriggerMemory.cacheWarning(dialect, tables, new TableCache(100, 16)))
                .isEmpty();
    }

    private static String stored() throws Exception {
        try (InputStream stored = UndoScriptTest.class.getResourceAsStream("mariadb.sql")) {
            return new String(stored.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}

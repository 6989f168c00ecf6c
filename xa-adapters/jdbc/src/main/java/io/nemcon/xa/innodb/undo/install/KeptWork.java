package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.undo.dialect.Dialect;
import io.nemcon.xa.innodb.undo.model.WatchedTable;
import io.nemcon.xa.innodb.undo.procedure.Base;
import io.nemcon.xa.innodb.undo.procedure.Cleaning;
import io.nemcon.xa.innodb.undo.procedure.Undoing;
import io.nemcon.xa.innodb.undo.sql.SqlTemplate;
import io.nemcon.xa.innodb.undo.trigger.TableTriggers;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.util.ArrayList;
import java.util.List;

/**
 * Images alone, for a redo log of branches that the server prepares by itself: no row is guarded, and nobody else's
 * work is written down. A branch says at its start that it is one; before it is prepared its row joins the images, in
 * the same transaction, so whoever sees one sees the others.
 */
final class KeptWork {

    static final List<String> CALLED = List.of("nemcon_keep_begin", "nemcon_keep", "nemcon_clean");

    private KeptWork() {}

    static List<Step> steps(Dialect dialect, List<WatchedTable> tables) {
        List<Step> steps = new ArrayList<>();
        steps.add(Base.MODE);
        steps.addAll(Base.tables(dialect));
        for (WatchedTable table : tables) {
            steps.add(new TableParts(table).images());
            steps.addAll(dialect.triggers(table, triggers(dialect, table, tables)));
        }
        steps.add(Base.VIEW);
        steps.add(Undoing.images(tables));
        steps.add(new Step("starts capturing a branch's changes", """
                CREATE OR REPLACE PROCEDURE nemcon_keep_begin () MODIFIES SQL DATA SQL SECURITY DEFINER
                  SET @nemcon_keeps = %s, @nemcon_kept = NULL""".formatted(
                        dialect.redoNumbers().unique())));
        steps.add(new Step(
                "records which branch the captured changes belong to",
                SqlTemplate.of("branches.sql", "keepForRedo")
                        .with("drawPlace", dialect.redoNumbers().drawPlace())
                        .with("place", dialect.redoNumbers().place())
                        .text()));
        steps.add(Cleaning.procedure(dialect, tables, false));
        steps.add(Manifest.function(dialect));
        return steps;
    }

    static List<Step> triggers(Dialect dialect, WatchedTable table, List<WatchedTable> tables) {
        return new TableTriggers(dialect, table, tables).imagesAlone();
    }
}

package io.nemcon.xa.mariadb.undo;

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

    static List<Step> steps(Dialect words, List<WatchedTable> tables) {
        List<Step> steps = new ArrayList<>();
        steps.add(Base.MODE);
        steps.addAll(Base.tables(words));
        for (WatchedTable table : tables) {
            steps.add(new TableParts(table).images());
            steps.addAll(triggers(words, table, tables));
        }
        steps.add(Base.VIEW);
        steps.add(Undoing.images(tables));
        steps.add(new Step("a branch begins", """
                CREATE OR REPLACE PROCEDURE nemcon_keep_begin () MODIFIES SQL DATA SQL SECURITY DEFINER
                  SET @nemcon_keeps = NEXTVAL(nemcon_number), @nemcon_kept = NULL"""));
        steps.add(new Step("whose these images are", """
                CREATE OR REPLACE PROCEDURE nemcon_keep (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12)) MODIFIES SQL DATA SQL SECURITY DEFINER
                BEGIN
                  IF @nemcon_kept IS NOT NULL THEN
                    INSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since)
                      VALUES (@nemcon_keeps, the_gtrid, the_bqual, 'O', NEXTVAL(nemcon_number), SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000);
                  END IF;
                  SET @nemcon_keeps = NULL, @nemcon_kept = NULL;
                END"""));
        steps.add(Cleaning.procedure(words, tables, false));
        steps.add(Manifest.function(words));
        return steps;
    }

    static List<Step> triggers(Dialect words, WatchedTable table, List<WatchedTable> tables) {
        return new TableTriggers(words, table, tables).imagesAlone();
    }
}

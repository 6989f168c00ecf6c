package io.nemcon.xa.postgresql;

import io.nemcon.xa.postgresql.undo.PostgresUndoSchema;
import io.nemcon.xa.testkit.TestPostgres;
import io.nemcon.xa.undo.install.UndoSchema.Capture;
import io.nemcon.xa.undo.install.UndoSchema.Choice;
import io.nemcon.xa.undo.install.UndoSchema.Script;
import io.nemcon.xa.undo.install.UndoSchema.Step;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** Installs undo mode in a test's database, as a DBA would. */
final class UndoInstallation {

    private final String url;

    UndoInstallation(String url) {
        this.url = url;
    }

    /** Guards these tables; all if none is named. */
    void install(String... tables) throws SQLException {
        run(script(tables));
    }

    Script script(String... tables) throws SQLException {
        return script(new Choice(List.of(tables), Capture.UNDO, List.of(TestPostgres.OWNER)));
    }

    Script script(Choice choice) throws SQLException {
        try (Connection owner = DriverManager.getConnection(url)) {
            return new PostgresUndoSchema().install(owner, choice);
        }
    }

    void uninstall() throws SQLException {
        try (Connection owner = DriverManager.getConnection(url)) {
            run(new PostgresUndoSchema().uninstall(owner));
        }
    }

    /** In one transaction, as a DBA would. */
    void run(Script script) throws SQLException {
        if (!script.refusals().isEmpty()) {
            throw new SQLException(script.refusals().toString());
        }
        try (Connection owner = DriverManager.getConnection(url);
                Statement statement = owner.createStatement()) {
            owner.setAutoCommit(false);
            for (Step step : script.steps()) {
                statement.execute(step.sql());
            }
            owner.commit();
        }
    }
}

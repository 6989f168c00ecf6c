package io.nemcon.xa.postgresql;

import io.nemcon.xa.postgresql.undo.PostgresUndoSchema;
import io.nemcon.xa.redo.RedoDialect;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.UndoExaminee;
import io.nemcon.xa.undo.install.UndoSchema;
import io.nemcon.xa.undo.install.internal.ScriptFormat;
import java.sql.SQLException;

/** Adapter for PostgreSQL, and for what speaks its protocol and has its two-phase commit. */
public final class PostgresAdapter
        implements DatabaseAdapter, RedoDialect.Provider, PostgresLocalDialect, ScriptFormat {

    @Override
    public boolean accepts(String url) {
        return url.startsWith("jdbc:postgresql:");
    }

    @Override
    public String connectionType() {
        return "org.postgresql.core.BaseConnection";
    }

    @Override
    public String reasonToStayLocal(AdapterSettings settings) throws SQLException {
        return PostgresFunctions.reasonNotToPrepare(settings);
    }

    @Override
    public boolean worksOnApplicationPool(String url) {
        return true;
    }

    @Override
    public AdaptedDatabase open(AdapterSettings settings) throws SQLException {
        return settings.mode() == Mode.UNDO ? new PostgresUndoDatabase(settings) : PostgresDatabase.check(settings);
    }

    @Override
    public boolean knowsLocalMode() {
        return true;
    }

    @Override
    public boolean knowsLocalMode(AdapterSettings settings) {
        return PostgresFunctions.sufficeForLocalMode(settings);
    }

    @Override
    public Examinee examinee(AdapterSettings settings) {
        Examinee prepares = new PostgresProbe(settings);
        return settings.mode() == Mode.UNDO
                ? new UndoExaminee(settings, prepares, undoSchema(), new PostgresUndoLog())
                : prepares;
    }

    @Override
    public UndoSchema undoSchema() {
        return new PostgresUndoSchema();
    }

    @Override
    public String addHeaderAndFooter(String statements) {
        return "\\set ON_ERROR_STOP on\nBEGIN;\n" + statements + "\nCOMMIT;\n";
    }

    @Override
    public RedoDialect redoDialect() {
        return new PostgresRedo();
    }
}

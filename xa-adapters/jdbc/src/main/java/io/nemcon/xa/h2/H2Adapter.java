package io.nemcon.xa.h2;

import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.UndoExaminee;
import io.nemcon.xa.undo.install.UndoSchema;
import java.sql.SQLException;

/** Adapter for H2: embedded, in memory or as a server. */
public final class H2Adapter implements DatabaseAdapter {

    @Override
    public boolean accepts(String url) {
        return url.startsWith("jdbc:h2:");
    }

    @Override
    public AdaptedDatabase open(AdapterSettings settings) throws SQLException {
        H2XaDataSource source = H2Database.reached(settings);
        return settings.mode() == Mode.UNDO ? new H2UndoDatabase(settings, source) : new H2Database(settings, source);
    }

    /**
     * Always false: such properties are for another database, as when tests run on H2 in its place, and H2 fails on
     * those that it does not know.
     */
    @Override
    public boolean takesPoolProperties() {
        return false;
    }

    @Override
    public Examinee examinee(AdapterSettings settings) {
        H2Probe examinee = new H2Probe(settings);
        return settings.mode() == Mode.UNDO
                ? new UndoExaminee(settings, examinee, new H2UndoSchema(), new H2UndoLog())
                : examinee;
    }

    @Override
    public UndoSchema undoSchema() {
        return new H2UndoSchema();
    }
}

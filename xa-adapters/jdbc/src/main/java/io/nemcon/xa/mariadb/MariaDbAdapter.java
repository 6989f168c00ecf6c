package io.nemcon.xa.mariadb;

import io.nemcon.xa.mariadb.undo.MariaDbUndoSchema;
import io.nemcon.xa.spi.AdaptedDatabase;
import io.nemcon.xa.spi.AdapterSettings;
import io.nemcon.xa.spi.DatabaseAdapter;
import io.nemcon.xa.spi.Examinee;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.UndoExaminee;
import io.nemcon.xa.undo.install.UndoSchema;
import java.sql.SQLException;

/** Adapter for MariaDB, and for MySQL in undo mode, over MariaDB's driver. In other modes MySQL is refused in words. */
public final class MariaDbAdapter implements DatabaseAdapter {

    @Override
    public boolean accepts(String url) {
        return url.startsWith("jdbc:mariadb:") || url.startsWith("jdbc:mysql:");
    }

    @Override
    public AdaptedDatabase open(AdapterSettings settings) throws SQLException {
        return settings.mode() == Mode.UNDO
                ? MariaDbUndoDatabase.check(forDriver(settings))
                : MariaDbDatabase.check(settings);
    }

    /** MariaDB's driver speaks to MySQL too, but wants its own scheme. */
    @Override
    public String urlForDriver(String url) {
        return url.startsWith(MariaDbFacts.MYSQL) ? "jdbc:mariadb:" + url.substring(MariaDbFacts.MYSQL.length()) : url;
    }

    private AdapterSettings forDriver(AdapterSettings settings) {
        return new AdapterSettings(
                settings.name(),
                urlForDriver(settings.url()),
                settings.user(),
                settings.password(),
                settings.properties(),
                settings.verifyTimeout(),
                settings.answerTimeout(),
                settings.onePhaseWitness(),
                settings.login());
    }

    @Override
    public Examinee examinee(AdapterSettings settings) {
        if (settings.mode() != Mode.UNDO) {
            return new MariaDbProbe(settings);
        }
        AdapterSettings own = forDriver(settings);
        return new UndoExaminee(own, new MariaDbProbe(own), undoSchema(), new MariaDbUndoLog(own));
    }

    @Override
    public UndoSchema undoSchema() {
        return new MariaDbUndoSchema();
    }
}

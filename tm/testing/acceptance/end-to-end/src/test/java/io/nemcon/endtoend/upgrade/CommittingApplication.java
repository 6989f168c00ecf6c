package io.nemcon.endtoend.upgrade;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.NemconDataSourceBuilder;
import io.nemcon.xa.spi.Mode;
import io.nemcon.xa.undo.Undo;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;

/**
 * Counts up in the table {@code counter} of two databases, one step for each line of its input. It runs on every
 * release that has the features that its options ask for. Arguments: the group, its name, two JDBC URLs, and options.
 */
public final class CommittingApplication {

    /** The option that has the group log all decisions. */
    static final String DECIDED_BY_GROUP = "--decided-by-group";

    /** The option for undo mode in the second database. */
    static final String UNDO = "--undo";

    static final String INSTALL_UNDO_LOG = "install undo log";
    static final String CONNECT = "connect";
    static final String WRITE = "write";
    static final String COMMIT = "commit";
    static final String DONE = "done ";

    private CommittingApplication() {}

    public static void main(String[] arguments) throws Exception {
        List<String> options = List.of(arguments).subList(4, arguments.length);
        NemconConfig config = NemconConfig.group(arguments[0]).name(arguments[1]);
        if (options.contains(DECIDED_BY_GROUP)) {
            config = config.decidedBy(DecidedBy.GROUP);
        }
        Nemcon nemcon = Nemcon.open(config);
        NemconDataSourceBuilder first = builder(nemcon, arguments[1] + "-first", arguments[2]);
        NemconDataSourceBuilder second = builder(nemcon, arguments[1] + "-second", arguments[3]);
        if (options.contains(UNDO)) {
            second.mode(Mode.UNDO);
        }

        List<DataSource> databases = List.of();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            switch (line) {
                case INSTALL_UNDO_LOG -> Undo.in(arguments[3], null, null).install("counter");
                case CONNECT -> databases = List.of(first.build(), second.build());
                case WRITE -> write(nemcon, databases);
                case COMMIT -> nemcon.userTransaction().commit();
                default -> throw new IllegalArgumentException(line);
            }
            System.out.println(DONE + line);
        }
    }

    private static NemconDataSourceBuilder builder(Nemcon nemcon, String name, String url) {
        return NemconDataSource.builder(nemcon, name).url(url).maximumPoolSize(4);
    }

    private static void write(Nemcon nemcon, List<DataSource> databases) throws Exception {
        nemcon.userTransaction().begin();
        for (DataSource database : databases) {
            countUp(database);
        }
    }

    private static void countUp(DataSource database) throws SQLException {
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("UPDATE counter SET value = value + 1");
        }
    }
}

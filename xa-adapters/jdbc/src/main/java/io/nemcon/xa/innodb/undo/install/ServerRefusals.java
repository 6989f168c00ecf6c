package io.nemcon.xa.innodb.undo.install;

import io.nemcon.xa.innodb.connection.ServerKind;
import io.nemcon.xa.undo.install.UndoSchema.Difference;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Servers on which the undo log can't be installed as they are, and the statement that fixes it. */
final class ServerRefusals {

    private static final Pattern VERSION = Pattern.compile("^([0-9]+)\\.([0-9]+)\\.");

    private static final int VERSION_MIN = 10_06;

    private ServerRefusals() {}

    static List<Difference> of(Catalog catalog) throws SQLException {
        String version = String.valueOf(catalog.text("SELECT VERSION()"));
        Matcher parts = VERSION.matcher(version);
        boolean fits = ServerKind.isMySql(version)
                || version.contains("MariaDB")
                        && parts.find()
                        && Integer.parseInt(parts.group(1)) * 100 + Integer.parseInt(parts.group(2)) >= VERSION_MIN;
        if (!fits) {
            return List.of(new Difference(
                    "",
                    "server version " + version + " does not support the undo log",
                    "use MariaDB 10.6 or later, or MySQL 8.0.30 or later"));
        }
        List<Difference> refusals = new ArrayList<>();
        if (!"1".equals(catalog.text("SELECT @@log_bin"))) {
            return refusals;
        }
        if ("STATEMENT".equals(catalog.text("SELECT @@binlog_format"))) {
            refusals.add(new Difference(
                    "",
                    "binlog_format is STATEMENT, so a replica would run the undo triggers itself and write an"
                            + " incorrect undo log",
                    "SET GLOBAL binlog_format = 'ROW'"));
        }
        boolean trusted = "1".equals(catalog.text("SELECT @@log_bin_trust_function_creators"))
                || catalog.text("SELECT 1 FROM information_schema.USER_PRIVILEGES WHERE PRIVILEGE_TYPE = 'SUPER' AND"
                                + " REPLACE(GRANTEE, '''', '') = CURRENT_USER()")
                        != null;
        if (!trusted) {
            refusals.add(new Difference(
                    "",
                    "this user may not create triggers while the binary log is enabled",
                    "SET GLOBAL log_bin_trust_function_creators = 1"));
        }
        return refusals;
    }
}

package io.nemcon.xa.innodb.risk;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The privileges of a session in MariaDB or MySQL, which decide what the catalog shows to it. Immutable. */
final class Grants {

    /** The error of SHOW GRANTS on a server that runs with {@code --skip-grant-tables}. */
    private static final int PREVENTED_BY_OPTION = 1290;

    private static final String ALL = "ALL PRIVILEGES";

    private static final Pattern GRANT =
            Pattern.compile("GRANT ([^`\"]+) ON (?:\\*|[`\"]([^`\"]++)[`\"])\\.(?:\\*|[`\"]([^`\"]++)[`\"]) TO ");

    /**
     * @param databases a pattern as in LIKE
     * @param table empty for a grant on whole databases
     */
    private record Grant(Set<String> privileges, String databases, String table) {}

    private final List<Grant> grants;
    private final boolean caseless;

    private Grants(List<Grant> grants, boolean caseless) {
        this.grants = grants;
        this.caseless = caseless;
    }

    /** Unlike the tables of privileges, SHOW GRANTS includes the active roles. */
    static Grants of(Connection connection, boolean caseless) throws SQLException {
        List<Grant> grants = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SHOW GRANTS")) {
            while (rows.next()) {
                Matcher grant = GRANT.matcher(rows.getString(1));
                if (grant.lookingAt()) {
                    grants.add(new Grant(
                            Set.copyOf(List.of(grant.group(1).split(", ?", -1))),
                            Objects.requireNonNullElse(grant.group(2), "%"),
                            Objects.requireNonNullElse(grant.group(3), "")));
                }
            }
        } catch (SQLException refused) {
            if (refused.getErrorCode() != PREVENTED_BY_OPTION) {
                throw refused;
            }
            grants.add(new Grant(Set.of(ALL), "%", ""));
        }
        return new Grants(grants, caseless);
    }

    boolean showAllTables(String database) {
        return hasAny(database, "", "SELECT", "INSERT", "UPDATE", "DELETE", "REFERENCES");
    }

    boolean showAllTriggers(String database) {
        return hasAny(database, "", "TRIGGER");
    }

    /** The text of a routine that is listed may still be hidden. */
    boolean listAllRoutines(String database) {
        return hasAny(database, "", "EXECUTE", "SHOW_ROUTINE", "SHOW CREATE ROUTINE")
                || hasAny("mysql", "proc", "SELECT");
    }

    private boolean hasAny(String database, String table, String... privileges) {
        return grants.stream()
                .filter(grant -> grant.table().isEmpty() || grant.table().equals(table))
                .filter(grant -> matches(database, grant.databases()))
                .map(Grant::privileges)
                .anyMatch(granted ->
                        granted.contains(ALL) || Stream.of(privileges).anyMatch(granted::contains));
    }

    private boolean matches(String database, String like) {
        StringBuilder regex = new StringBuilder(caseless ? "(?i)" : "");
        boolean escaped = false;
        for (int at = 0; at < like.length(); at++) {
            char c = like.charAt(at);
            if (!escaped && (c == '%' || c == '_')) {
                regex.append(c == '%' ? ".*" : ".");
            } else if (escaped || c != '\\') {
                regex.append(Pattern.quote(String.valueOf(c)));
            }
            escaped = !escaped && c == '\\';
        }
        return database.matches(regex.toString());
    }
}

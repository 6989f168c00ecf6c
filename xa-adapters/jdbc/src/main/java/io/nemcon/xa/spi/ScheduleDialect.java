package io.nemcon.xa.spi;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The SQL for the table {@code scheduled_once}, by which the Spring Boot starter runs a scheduled job once.
 *
 * @param create creates the table
 * @param now returns the database's time, in milliseconds since 1970
 * @param unguarded returns a row if the connection is in undo mode, and could not undo a change of the table
 * @param published returns a row if a new table would be replicated to subscribers, which stop at a table that they lack
 */
public record ScheduleDialect(
        String create,
        String now,
        @Nullable String unguarded,
        @Nullable String published) {

    /** An adapter whose database can hold the table. */
    public interface Provider {
        /** Returns the name by which JDBC's metadata calls the database. */
        String productName();

        ScheduleDialect scheduleDialect();
    }

    /** Returns the dialect of the database with this name in JDBC's metadata. */
    public static ScheduleDialect of(String product) throws SQLException {
        List<Provider> all = Adapters.all()
                .filter(Provider.class::isInstance)
                .map(Provider.class::cast)
                .toList();
        for (Provider one : all) {
            if (one.productName().equalsIgnoreCase(product)) {
                return one.scheduleDialect();
            }
        }
        throw new SQLException("the table scheduled_once must be in one of "
                + all.stream().map(Provider::productName).collect(Collectors.joining(", ")) + ", but not in "
                + product);
    }
}

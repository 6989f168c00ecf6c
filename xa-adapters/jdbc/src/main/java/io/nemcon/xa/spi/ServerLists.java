package io.nemcon.xa.spi;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An adapter that finds the primary among the servers of a URL itself, instead of leaving that to the driver. */
public interface ServerLists {

    /** Returns a URL for each server of the list. Any other URL is returned as the only element. */
    List<String> split(String url);

    /** Asks the server whether it refuses writes, as a replica does. */
    boolean isReadOnly(Connection connection) throws SQLException;

    /** Returns the adapter that has to choose among the servers of this URL; null if there is no such choice. */
    static @Nullable ServerLists of(String url) {
        return Adapters.forUrl(url) instanceof ServerLists lists
                        && lists.split(url).size() > 1
                ? lists
                : null;
    }
}

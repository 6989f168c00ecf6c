package io.nemcon.daemon.http;

import java.io.IOException;

/**
 * Answers the requests below one path. Called by several threads at once. One that can be closed is closed with its
 * port.
 */
@FunctionalInterface
public interface HttpRoute {

    /**
     * @throws IOException if the answer can't be had; the caller is told its message, with status 503
     * @throws InterruptedException if this takes too long, or the port is closed
     */
    HttpAnswer answer(HttpAsk ask) throws IOException, InterruptedException;

    /** Whether it answers those too who have not logged in. Then it is asked with GET only. */
    default boolean isPublic() {
        return false;
    }
}

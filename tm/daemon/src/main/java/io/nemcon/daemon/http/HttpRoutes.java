package io.nemcon.daemon.http;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The routes of a port. Of those above a path the one with the longest prefix answers. */
final class HttpRoutes implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(HttpRoutes.class);

    private final List<Map.Entry<String, HttpRoute>> longestFirst;

    HttpRoutes(Map<String, HttpRoute> routes) {
        this.longestFirst = routes.entrySet().stream()
                .sorted(Comparator.comparing(route -> -route.getKey().length()))
                .toList();
    }

    Optional<HttpRoute> find(String path) {
        return longestFirst.stream()
                .filter(route -> isBelow(path, route.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static boolean isBelow(String path, String prefix) {
        return path.equals(prefix) || path.startsWith(prefix.endsWith("/") ? prefix : prefix + "/");
    }

    @Override
    public void close() {
        for (Map.Entry<String, HttpRoute> route : longestFirst) {
            if (route.getValue() instanceof AutoCloseable closeable) {
                try {
                    closeable.close();
                } catch (Exception failed) { // the others have to be closed too
                    LOG.warn("the HTTP handler for {} could not be closed", route.getKey(), failed);
                }
            }
        }
    }
}

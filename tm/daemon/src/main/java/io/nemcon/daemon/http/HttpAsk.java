package io.nemcon.daemon.http;

import java.util.Map;

/**
 * A request to the HTTP port, with its whole body.
 *
 * @param method {@code GET} also where only the headers are wanted
 * @param path decoded, for example {@code /api/v1/locks/orders}
 * @param query the decoded parameters; of one that is repeated the last value
 * @param body empty, or JSON as its content type says
 * @param person the name under which the caller has logged in; empty without a login
 * @param mayOperate whether the caller has the rights of an operator
 */
public record HttpAsk(
        String method, String path, Map<String, String> query, byte[] body, String person, boolean mayOperate) {

    public HttpAsk {
        query = Map.copyOf(query);
    }
}

package io.nemcon.protocols.http;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Answers the requests of one port. Called on the port's event loop, so it must not block. */
public interface Routes {
    /**
     * Returns the response, which may complete on any thread. The port cancels it if the client disconnects.
     *
     * @param headers returns all values of a header
     * @throws RefusedException if the request is refused at once
     */
    CompletableFuture<Response> answer(Request request, Function<String, List<String>> headers);

    /** Compares in a time that does not depend on where the two differ. */
    static boolean isSameSecret(String sent, String expected) {
        return MessageDigest.isEqual(sent.getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8));
    }
}

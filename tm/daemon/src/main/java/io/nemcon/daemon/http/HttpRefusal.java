package io.nemcon.daemon.http;

import io.nemcon.admin.group.ActionJson;
import io.nemcon.admin.group.JsonText;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Why a request is not answered. Thrown before anything was sent. */
final class HttpRefusal extends Exception {

    private static final long serialVersionUID = 1;

    private static final String API = "/api/";

    private final int status;
    private final transient Map<String, String> headers;

    HttpRefusal(int status, String why) {
        this(status, why, Map.of());
    }

    HttpRefusal(int status, String why, Map<String, String> headers) {
        super(why);
        this.status = status;
        this.headers = headers;
    }

    /** Returns the answer that says so: JSON below the API, otherwise text. */
    HttpAnswer answer(String path) throws IOException {
        HttpAnswer plain =
                path.startsWith(API) ? HttpAnswer.json(status, json()) : HttpAnswer.text(status, getMessage() + "\n");
        Map<String, String> all = new HashMap<>(plain.headers());
        all.putAll(headers);
        return new HttpAnswer(status, plain.type(), all, plain.length(), plain.body());
    }

    private String json() throws IOException {
        return JsonText.of(new ActionJson.Error(String.valueOf(getMessage()), exitCode()));
    }

    /** Exit code of a command that fails for the same reason. */
    private int exitCode() {
        if (status == HttpStatus.UNAVAILABLE) {
            return 3;
        }
        return status >= HttpStatus.INTERNAL_ERROR ? 1 : 2;
    }
}

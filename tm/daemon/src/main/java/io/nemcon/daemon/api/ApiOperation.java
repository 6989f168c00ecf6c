package io.nemcon.daemon.api;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.JsonSchemas;
import io.nemcon.daemon.http.HttpAnswer;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something that the API can do.
 *
 * @param path below {@link ApiRoute#PREFIX}; a name in braces stands for any text, with slashes too
 * @param fields that it takes: of the query for GET, of the body for POST
 */
record ApiOperation(String method, String path, List<String> fields, Handler handler) {

    /** Answers a request. An IllegalArgumentException says that something in it can't be used. */
    interface Handler {
        HttpAnswer answer(ApiAsk ask, GroupClient client) throws AskFailedException, IOException, InterruptedException;
    }

    static ApiOperation get(String path, Handler handler, String... fields) {
        return new ApiOperation("GET", path, List.of(fields), handler);
    }

    /** Returns an operation that lists a page of rows. It also takes the fields {@code after} and {@code limit}. */
    static ApiOperation paged(String path, Handler handler, String... filters) {
        return get(
                path,
                handler,
                Stream.concat(Stream.of(filters), Stream.of("after", "limit")).toArray(String[]::new));
    }

    static ApiOperation post(String path, Handler handler, Class<? extends Record> body) {
        return new ApiOperation("POST", path, JsonSchemas.fieldNames(body), handler);
    }

    private String beforeName() {
        return path.contains("{") ? path.substring(0, path.indexOf('{')) : path;
    }

    private String afterName() {
        return path.contains("{") ? path.substring(path.indexOf('}') + 1) : "";
    }

    boolean matches(String asked) {
        return path.contains("{")
                ? asked.startsWith(beforeName())
                        && asked.endsWith(afterName())
                        && asked.length() > beforeName().length() + afterName().length()
                : asked.equals(path);
    }

    /** Returns the text that stands for the name in braces. */
    String nameIn(String asked) {
        return asked.substring(
                beforeName().length(), asked.length() - afterName().length());
    }
}

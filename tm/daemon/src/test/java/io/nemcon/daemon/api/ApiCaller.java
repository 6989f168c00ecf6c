package io.nemcon.daemon.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpAsk;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Asks the API, and holds each answer against its description. */
final class ApiCaller {

    private static final Description DESCRIPTION = new Description();

    private final ApiRoute api;
    private final String person;

    int status;
    boolean mayOperate = true;

    ApiCaller(ApiRoute api, String person) {
        this.api = api;
        this.person = person;
    }

    /** @param asked path and query, not encoded */
    Object get(String asked) throws Exception {
        String[] parts = asked.split("\\?", 2);
        Map<String, String> query = new LinkedHashMap<>();
        if (parts.length > 1) {
            for (String one : parts[1].split("&")) {
                query.put(one.substring(0, one.indexOf('=')), one.substring(one.indexOf('=') + 1));
            }
        }
        return ask(new HttpAsk("GET", ApiRoute.PREFIX + parts[0], query, new byte[0], person, mayOperate));
    }

    Object post(String path, String body) throws Exception {
        return ask(new HttpAsk(
                "POST",
                ApiRoute.PREFIX + path,
                Map.of(),
                body.replace('\'', '"').getBytes(StandardCharsets.UTF_8),
                person,
                false));
    }

    private Object ask(HttpAsk ask) throws Exception {
        HttpAnswer answer = api.answer(ask);
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        answer.body().writeTo(body);
        String text = body.toString(StandardCharsets.UTF_8);
        status = answer.status();
        String path = ask.path().substring(ApiRoute.PREFIX.length());
        ApiOperations.all(new GroupStatus("", null, () -> false, null, null, List::of), null).stream()
                .filter(one -> one.method().equals(ask.method()) && one.matches(path))
                .findFirst()
                .ifPresent(operation -> assertThat(
                                DESCRIPTION.faultsOf(operation.method() + " " + operation.path(), status, text))
                        .as(text)
                        .isEmpty());
        return ApiJson.read(text);
    }
}

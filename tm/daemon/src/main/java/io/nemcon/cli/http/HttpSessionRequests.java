package io.nemcon.cli.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.sun.net.httpserver.HttpExchange;
import io.nemcon.cli.group.ActionJson;
import io.nemcon.cli.group.JsonText;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers the console's requests about its session: who has logged in, log in, log out. */
final class HttpSessionRequests {

    static final String PATH = "/api/v1/session";

    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int METHOD_NOT_ALLOWED = 405;

    private final HttpLogin login;

    HttpSessionRequests(HttpLogin login) {
        this.login = login;
    }

    HttpAnswer answer(HttpExchange exchange, byte[] body) throws IOException, HttpRefusal {
        return switch (exchange.getRequestMethod()) {
            case "GET", "HEAD" -> told(login.person(exchange), Map.of());
            case "POST" -> opened(exchange, body);
            case "DELETE" -> told(null, Map.of("Set-Cookie", login.close(exchange)));
            default ->
                throw new HttpRefusal(
                        METHOD_NOT_ALLOWED,
                        "this path allows only GET, POST and DELETE",
                        Map.of("Allow", "GET, POST," + " DELETE"));
        };
    }

    private HttpAnswer opened(HttpExchange exchange, byte[] body) throws IOException, HttpRefusal {
        if (!login.isNeeded()) {
            return told(null, Map.of());
        }
        Map<String, String> fields = fields(body);
        String person = HttpLogin.name(fields.getOrDefault("person", ""));
        if (person.isEmpty()) {
            throw new HttpRefusal(
                    BAD_REQUEST, "a name ('person') is required: it is recorded with the changes that" + " you make");
        }
        login.checkPassword(exchange, fields.getOrDefault("password", ""));
        return told(person, Map.of("Set-Cookie", login.open(exchange, person)));
    }

    private HttpAnswer told(@Nullable String person, Map<String, String> headers) throws IOException {
        String name = person == null || person.isEmpty() ? null : person;
        HttpAnswer plain = HttpAnswer.json(OK, JsonText.of(new ActionJson.Login(name, login.isNeeded())));
        return new HttpAnswer(OK, plain.type(), headers, plain.length(), plain.body());
    }

    /** Reads a JSON object, and returns those of its fields that are texts. */
    private static Map<String, String> fields(byte[] body) throws HttpRefusal {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser json = new JsonFactory().createParser(body)) {
            if (json.nextToken() == JsonToken.START_OBJECT) {
                for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                    String value = json.nextTextValue();
                    if (value != null) {
                        fields.put(name, value);
                    }
                }
            }
            return fields;
        } catch (IOException damaged) {
            throw new HttpRefusal(BAD_REQUEST, "the request body is not a JSON object");
        }
    }
}

package io.nemcon.daemon.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.nemcon.admin.group.ActionJson;
import io.nemcon.admin.group.JsonText;
import io.nemcon.protocols.http.ServerExchange;
import io.nemcon.wire.access.Credential;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Answers the console's requests about its session: who has logged in, log in, log out. */
record HttpSessionRequests(HttpLogin login) {

    static final String PATH = "/api/v1/session";

    HttpAnswer answer(ServerExchange exchange, byte[] body) throws IOException, HttpRefusal {
        return switch (exchange.method()) {
            case "GET", "HEAD" -> told(login.caller(exchange), Map.of());
            case "POST" -> opened(exchange, body);
            case "DELETE" -> told(null, Map.of("Set-Cookie", login.close(exchange)));
            default ->
                throw new HttpRefusal(
                        HttpStatus.NOT_ALLOWED,
                        "this path allows only GET, POST and DELETE",
                        Map.of("Allow", "GET, POST," + " DELETE"));
        };
    }

    private HttpAnswer opened(ServerExchange exchange, byte[] body) throws IOException, HttpRefusal {
        if (!login.isNeeded()) {
            return told(null, Map.of());
        }
        Map<String, String> fields = fields(body);
        String person = HttpLogin.name(fields.getOrDefault("person", ""));
        if (person.isEmpty()) {
            throw new HttpRefusal(
                    HttpStatus.BAD_REQUEST,
                    "a name ('person') is required: it is recorded with the changes that" + " you make");
        }
        String password = fields.getOrDefault("password", "");
        Credential credential = login.checkPassword(exchange, password);
        String cookie = login.open(exchange, new HttpSessions.Login(person, password));
        return told(credential.auditName(person), credential, Map.of("Set-Cookie", cookie));
    }

    private HttpAnswer told(HttpLogin.@Nullable Caller caller, Map<String, String> headers) throws IOException {
        return caller == null
                ? told("", Credential.SHARED, headers)
                : told(caller.person(), caller.credential(), headers);
    }

    private HttpAnswer told(String person, Credential credential, Map<String, String> headers) throws IOException {
        boolean named = !credential.equals(Credential.SHARED);
        ActionJson.Login session = new ActionJson.Login(
                person.isEmpty() ? null : person,
                login.isNeeded(),
                named ? credential.name() : null,
                named ? credential.role().toString() : null);
        HttpAnswer plain = HttpAnswer.json(HttpStatus.OK, JsonText.of(session));
        return new HttpAnswer(HttpStatus.OK, plain.type(), headers, plain.length(), plain.body());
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
            throw new HttpRefusal(HttpStatus.BAD_REQUEST, "the request body is not a JSON object");
        }
    }
}

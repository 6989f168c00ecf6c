package io.nemcon.daemon.loglevel;

import ch.qos.logback.classic.LoggerContext;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.nemcon.admin.LevelRequest;
import io.nemcon.admin.LevelRow;
import io.nemcon.admin.group.ActionJson;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.JsonText;
import io.nemcon.daemon.http.HttpAnswer;
import io.nemcon.daemon.http.HttpAsk;
import io.nemcon.daemon.http.HttpRoute;
import io.nemcon.wire.config.DurationText;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;

/**
 * Shows and changes the log levels of a process that has no port but that for HTTP: a standalone agent. A change is a
 * POST of {@code {"level":"debug","for":"15m"}}, with {@code logger} and {@code who} if they are not the usual ones.
 */
public final class LogLevelRoute implements HttpRoute, AutoCloseable {

    public static final String PATH = "/log-level";

    private static final String SOMEBODY = "an anonymous HTTP client";

    private final LogLevels levels;

    public LogLevelRoute() {
        this(new LogLevels((LoggerContext) LoggerFactory.getILoggerFactory()));
    }

    LogLevelRoute(LogLevels levels) {
        this.levels = levels;
    }

    @Override
    public HttpAnswer answer(HttpAsk ask) throws IOException {
        boolean changes = ask.method().equals("POST");
        if (!changes && !ask.method().equals("GET")) {
            return error(405, "this path allows only GET and POST").withHeader("Allow", "GET, POST");
        }
        try {
            LevelRequest request = changes ? request(fields(ask.body()), ask.person()) : LevelRequest.show();
            List<LevelRow> rows = levels.answer(request);
            return HttpAnswer.json(200, JsonText.object(json -> LevelRow.write(json, rows)));
        } catch (IllegalArgumentException bad) {
            return error(400, String.valueOf(bad.getMessage()));
        }
    }

    private static HttpAnswer error(int status, String message) throws IOException {
        return HttpAnswer.json(status, JsonText.of(new ActionJson.Error(message, ExitCodes.USAGE)));
    }

    private static LevelRequest request(Map<String, String> fields, String person) {
        String level = fields.getOrDefault("level", "");
        if (level.isEmpty()) {
            throw new IllegalArgumentException("\"level\" is missing: use trace, debug, info, warn, error or reset");
        }
        return new LevelRequest(
                person.isEmpty() ? fields.getOrDefault("who", SOMEBODY) : person,
                fields.getOrDefault("logger", LevelRequest.OURS),
                level,
                DurationText.parse(fields.getOrDefault("for", "15min")).toMillis());
    }

    private static Map<String, String> fields(byte[] body) throws IOException {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser json = new JsonFactory().createParser(body)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException("the request body is not a JSON object");
            }
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                if (json.nextToken() != JsonToken.VALUE_STRING) {
                    throw new IllegalArgumentException("\"" + name + "\" must be a string");
                }
                fields.put(name, json.getText());
            }
            return fields;
        } catch (JsonProcessingException damaged) {
            throw new IllegalArgumentException(
                    "the request body is not valid JSON: " + JsonText.describe(damaged), damaged);
        }
    }

    @Override
    public void close() {
        levels.close();
    }
}

package io.nemcon.daemon.api;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.Operator;
import io.nemcon.admin.tree.TreeAccess;
import io.nemcon.core.protocol.Query;
import io.nemcon.daemon.http.HttpAsk;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The checked fields of a request: all are known, and each comes once. */
final class ApiAsk {

    private static final int LIMIT = 100;

    /** Stands in a path for the field {@code name}, because clients remove the names "." and ".." from a URL. */
    private static final String ELSEWHERE = "-";

    /** Stands for name and reason in a dry run, which nothing is noted of. */
    private static final String REHEARSAL = "dry run";

    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private final String name;
    private final String person;
    private final TreeAccess treeAccess;
    private final Map<String, String> fields;

    /** @throws IllegalArgumentException if it has a field that the operation does not take */
    ApiAsk(ApiOperation operation, String path, HttpAsk ask) throws IOException {
        this.person = ask.person();
        this.treeAccess = ask.mayOperate() ? TreeAccess.OPERATOR : TreeAccess.READER;
        this.fields = operation.method().equals("GET") ? new HashMap<>(ask.query()) : read(ask.body());
        String inPath = operation.nameIn(path);
        String inField = operation.path().contains("{") && inPath.equals(ELSEWHERE) ? fields.remove("name") : null;
        this.name = inField == null ? inPath : inField;
        for (String field : fields.keySet()) {
            if (!operation.fields().contains(field)) {
                throw new IllegalArgumentException("'" + field + "' is not a known parameter: "
                        + (operation.fields().isEmpty()
                                ? "this request takes none"
                                : "this request takes " + operation.fields()));
            }
        }
    }

    /** Reads an object of texts, whole numbers and flags. Null counts as missing. */
    private static Map<String, String> read(byte[] body) throws IOException {
        Map<String, String> fields = new HashMap<>();
        try (JsonParser json = JSON.createParser(body)) {
            if (json.nextToken() != JsonToken.START_OBJECT) {
                throw new IllegalArgumentException("the request body is not a JSON object");
            }
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String field = json.currentName();
                JsonToken value = json.nextToken();
                if (value == JsonToken.VALUE_STRING || value == JsonToken.VALUE_NUMBER_INT || value.isBoolean()) {
                    fields.put(field, json.getText());
                } else if (value != JsonToken.VALUE_NULL) {
                    throw new IllegalArgumentException("'" + field + "' must be a string, a whole number or a boolean");
                }
            }
            if (json.nextToken() != null) {
                throw new IllegalArgumentException("the request body has extra content after its JSON object");
            }
        } catch (JsonProcessingException damaged) {
            throw new IllegalArgumentException(
                    "the request body is not valid JSON: " + JsonText.describe(damaged), damaged);
        }
        return fields;
    }

    /** Returns the name in the path. */
    String name() {
        return name;
    }

    boolean has(String field) {
        return fields.containsKey(field);
    }

    /** Returns a text; empty if it is missing. */
    String text(String field) {
        return fields.getOrDefault(field, "");
    }

    /** Returns the parts of a text that are separated by commas. */
    List<String> list(String field) {
        return text(field).isEmpty() ? List.of() : List.of(text(field).split(",", -1));
    }

    boolean flag(String field) {
        String value = text(field);
        if (!value.isEmpty() && !value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException("'" + field + "' must be true or false");
        }
        return value.equals("true");
    }

    /** Returns a number; 0 if it is missing. */
    long number(String field) {
        return text(field).isEmpty() ? 0 : number(field, text(field));
    }

    /** Returns a point in time in milliseconds since 1970; 0 if it is missing. */
    long moment(String field) {
        try {
            return text(field).isEmpty() ? 0 : Instant.parse(text(field)).toEpochMilli();
        } catch (DateTimeParseException none) {
            throw new IllegalArgumentException("'" + field + "' is not a time such as 2026-05-31T07:30:00Z", none);
        }
    }

    /** Returns the number in the path. */
    long nameAsNumber() {
        return number(name, name);
    }

    private static long number(String what, String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException none) {
            throw new IllegalArgumentException("'" + what + "' is not a number", none);
        }
    }

    /** Returns how many rows a page shall have. */
    int limit() {
        long rows = text("limit").isEmpty() ? LIMIT : number("limit");
        return (int) Math.max(0, Math.min(rows, Query.PAGE_ROWS_MAX + 1L)); // the query refuses both ends, as text
    }

    TreeAccess treeAccess() {
        return treeAccess;
    }

    boolean isDryRun() {
        return flag("dryRun");
    }

    /** Returns who asks for a change, and why: whoever has logged in, else the body says it. */
    Operator operator() {
        String who = person.isEmpty() ? text("who") : person;
        String why = text("why");
        if (!isDryRun() && (who.isBlank() || why.isBlank())) {
            throw new IllegalArgumentException("'" + (who.isBlank() ? "who" : "why")
                    + "' is missing: the audit log records who requested a" + " change, and why");
        }
        return new Operator(who.isBlank() ? REHEARSAL : who, why.isBlank() ? REHEARSAL : why);
    }
}

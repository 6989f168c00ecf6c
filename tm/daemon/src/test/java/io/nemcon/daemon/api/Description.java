package io.nemcon.daemon.api;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** An openapi.json, as its readers understand it. A field that it does not name is a fault. */
public final class Description {

    private final Object all;

    /** Reads that of a node. */
    Description() {
        try {
            all = ApiJson.read(ApiRoute.description());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public Description(String openApi) {
        all = ApiJson.read(openApi);
    }

    /** Each operation, such as {@code GET /locks}, with the names of what it takes in query or body. */
    Map<String, Set<String>> operations() {
        Map<String, Map<String, Object>> paths = ApiJson.at(all, "paths");
        return paths.entrySet().stream()
                .flatMap(path -> path.getValue().entrySet().stream()
                        .map(one -> Map.entry(
                                one.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), fieldsOf(one.getValue()))))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private Set<String> fieldsOf(Object operation) {
        Map<String, Object> parts = ApiJson.at(operation);
        Set<String> fields = new TreeSet<>();
        for (Object parameter : (List<?>) parts.getOrDefault("parameters", List.of())) {
            Map<String, Object> found = ApiJson.at(resolved(parameter));
            if (found.get("in").equals("query")) {
                fields.add((String) found.get("name"));
            }
        }
        if (parts.containsKey("requestBody")) {
            Object body = resolved(parts.get("requestBody"));
            Map<String, Object> properties =
                    ApiJson.at(resolved(ApiJson.at(body, "content", "application/json", "schema")), "properties");
            fields.addAll(properties.keySet());
        }
        return fields;
    }

    private Object resolved(Object part) {
        if (part instanceof Map<?, ?> map && map.get("$ref") instanceof String ref) {
            return ApiJson.at(all, ref.substring(2).split("/"));
        }
        return part;
    }

    /** What is wrong with this answer of an operation; empty if it is as described. */
    public List<String> faultsOf(String operation, int status, String answer) {
        String[] parts = operation.split(" ");
        Map<String, Object> responses =
                ApiJson.at(all, "paths", parts[1], parts[0].toLowerCase(Locale.ROOT), "responses");
        Object response = responses.getOrDefault(String.valueOf(status), responses.get("default"));
        List<String> faults = new ArrayList<>();
        check(
                ApiJson.at(resolved(response), "content", "application/json", "schema"),
                ApiJson.read(answer),
                "",
                faults);
        return faults;
    }

    private void check(Object described, Object value, String where, List<String> faults) {
        Map<String, Object> schema = ApiJson.at(resolved(described));
        if (schema.get("anyOf") instanceof List<?> objectOrNull) {
            check(objectOrNull.get(value == null ? 1 : 0), value, where, faults);
            return;
        }
        Object type = schema.get("type");
        List<?> types = type instanceof List<?> some ? some : List.of(Objects.requireNonNull(type, where));
        if (!types.contains(typeOf(value))) {
            faults.add(where + " is " + value + ", and not " + types);
        } else if (schema.get("enum") instanceof List<?> constants && !constants.contains(value)) {
            faults.add(where + " is " + value + ", and not one of " + constants);
        } else if (value instanceof List<?> rows) {
            rows.forEach(row -> check(schema.get("items"), row, where + "[]", faults));
        } else if (value instanceof Map<?, ?> object) {
            checkFields(schema, object, where, faults);
        }
    }

    private void checkFields(Map<String, Object> schema, Map<?, ?> object, String where, List<String> faults) {
        Map<?, ?> properties = (Map<?, ?>) schema.getOrDefault("properties", Map.of());
        Set<Object> missing = new HashSet<>((List<?>) schema.getOrDefault("required", List.of()));
        missing.removeAll(object.keySet());
        missing.forEach(name -> faults.add(where + "." + name + " is missing"));
        object.forEach((name, value) -> {
            Object field = properties.containsKey(name) ? properties.get(name) : schema.get("additionalProperties");
            if (field == null) {
                faults.add(where + "." + name + " is not described");
            } else {
                check(field, value, where + "." + name, faults);
            }
        });
    }

    private static String typeOf(Object value) {
        if (value == null) {
            return "null";
        } else if (value instanceof String) {
            return "string";
        } else if (value instanceof Boolean) {
            return "boolean";
        } else if (value instanceof Long) {
            return "integer";
        }
        return value instanceof List ? "array" : "object";
    }
}

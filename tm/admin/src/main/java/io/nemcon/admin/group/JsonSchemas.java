package io.nemcon.admin.group;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Derives the schemas of an OpenAPI description from the records that {@link JsonText} writes. Used by one thread. */
public final class JsonSchemas {
    /** The description of a field. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Doc {
        String value();
    }

    /** The fields of this record stand in its place. If it is null, they are all missing. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Inline {}

    /** The field may be missing. It is left out if it is null. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface Optional {}

    /** The values that a text can have. */
    @Retention(RetentionPolicy.RUNTIME)
    @Target(ElementType.RECORD_COMPONENT)
    public @interface OneOf {
        String[] value();
    }

    private final Map<String, Object> schemas = new TreeMap<>();

    private JsonSchemas() {}

    /**
     * Returns the {@code openapi.json} beside this class. Its empty {@code schemas} are filled with those of these
     * records, and of all that they contain.
     */
    public static String description(Class<?> api, List<Class<? extends Record>> records) throws IOException {
        JsonSchemas all = new JsonSchemas();
        records.forEach(all::reference);
        try (InputStream file = api.getResourceAsStream("openapi.json")) {
            if (file == null) {
                throw new IOException("openapi.json is missing from the package of " + api.getName());
            }
            String openApi = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return openApi.replace("\"schemas\": {}", "\"schemas\": " + JsonText.of(all.schemas));
        }
    }

    /** Returns the names of a record's fields in JSON. */
    public static List<String> fieldNames(Class<? extends Record> record) {
        Map<String, Object> properties = new LinkedHashMap<>();
        new JsonSchemas().addFields(record, properties, new ArrayList<>());
        return List.copyOf(properties.keySet());
    }

    private Map<String, Object> reference(Class<?> record) {
        if (!schemas.containsKey(record.getSimpleName())) {
            Map<String, Object> properties = new LinkedHashMap<>();
            List<String> required = new ArrayList<>();
            addFields(record, properties, required);
            schemas.put(
                    record.getSimpleName(),
                    new TreeMap<>(Map.of("type", "object", "properties", properties, "required", required)));
        }
        return Map.of("$ref", "#/components/schemas/" + record.getSimpleName());
    }

    private void addFields(Class<?> record, Map<String, Object> properties, List<String> required) {
        for (RecordComponent field : record.getRecordComponents()) {
            boolean nullable = field.getAnnotatedType().isAnnotationPresent(Nullable.class);
            if (field.isAnnotationPresent(Inline.class)) {
                addFields(field.getType(), properties, nullable ? new ArrayList<>() : required);
            } else if (field.isAnnotationPresent(Optional.class)) {
                properties.put(field.getName(), schemaOf(field, false));
            } else {
                properties.put(field.getName(), schemaOf(field, nullable));
                required.add(field.getName());
            }
        }
    }

    private Map<String, Object> schemaOf(RecordComponent field, boolean nullable) {
        Map<String, Object> schema = new TreeMap<>(schemaOf(field.getGenericType()));
        OneOf oneOf = field.getAnnotation(OneOf.class);
        if (oneOf != null) {
            schema.put("enum", List.of(oneOf.value()));
        }
        if (nullable && schema.containsKey("$ref")) {
            schema = new TreeMap<>(Map.of("anyOf", List.of(schema, Map.of("type", "null"))));
        } else if (nullable) {
            schema.computeIfPresent("type", (key, type) -> List.of(type, "null"));
            schema.computeIfPresent(
                    "enum",
                    (key, values) ->
                            Arrays.asList(Arrays.copyOf(((List<?>) values).toArray(), ((List<?>) values).size() + 1)));
        }
        Doc doc = field.getAnnotation(Doc.class);
        if (doc != null) {
            schema.put("description", doc.value());
        }
        return schema;
    }

    private Map<String, Object> schemaOf(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return generic.getRawType() == Map.class
                    ? Map.of("type", "object", "additionalProperties", schemaOf(arguments[1]))
                    : Map.of("type", "array", "items", schemaOf(arguments[0]));
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isRecord()) {
            return reference(plain);
        } else if (plain.isEnum()) {
            return Map.of("type", "string", "enum", List.of(plain.getEnumConstants()));
        } else if (plain == Instant.class) {
            return Map.of("type", "string", "format", "date-time");
        } else if (plain == String.class) {
            return Map.of("type", "string");
        }
        return Map.of("type", plain == boolean.class || plain == Boolean.class ? "boolean" : "integer");
    }
}

package io.nemcon.protocols.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import io.nemcon.core.id.ForeignText;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object. Its values are texts, numbers, booleans, lists, maps and other such objects. A null value is the same as
 * a missing one. The getters ignore the case of names, as Consul does, and refuse a value of the wrong type as a bad
 * request. Not thread-safe.
 */
public final class Json {
    private static final int DEPTH_MAX = 1_000;
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
            .build();

    private final Map<String, Object> fields = new LinkedHashMap<>();

    /** JSON text that is written as it is. */
    public record Raw(String text) {}

    /** @throws RefusedException if the text is not one JSON object */
    public static Json parse(String text) {
        try (JsonParser parser = FACTORY.createParser(text)) {
            if (parser.nextToken() == JsonToken.START_OBJECT
                    && read(parser) instanceof Json object
                    && parser.nextToken() == null) {
                return object;
            }
            throw RefusedException.badRequest("the body has to be one JSON object");
        } catch (JsonProcessingException malformed) { // its message would repeat a part of the text
            throw RefusedException.badRequest("the body is not valid JSON, or is nested more than " + DEPTH_MAX
                    + " deep. Only JSON is supported");
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private static @Nullable Object read(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                Json object = new Json();
                while (parser.nextToken() == JsonToken.FIELD_NAME) {
                    String name = whole(parser.currentName());
                    parser.nextToken();
                    object.with(name, read(parser));
                }
                yield object;
            }
            case START_ARRAY -> {
                List<Object> list = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    Optional.ofNullable(read(parser)).ifPresent(list::add);
                }
                yield list;
            }
            case VALUE_STRING -> whole(parser.getText());
            case VALUE_NUMBER_INT -> parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            default -> null;
        };
    }

    private static String whole(String text) {
        if (!ForeignText.isWhole(text)) {
            throw RefusedException.badRequest("the body is not valid Unicode: it has an unpaired surrogate");
        }
        return text;
    }

    /** Returns the JSON text of any value that an object can have. */
    public static String write(Object value) {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = FACTORY.createGenerator(text)) {
            write(out, value);
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString();
    }

    private static void write(JsonGenerator out, Object value) throws IOException {
        switch (value) {
            case Json object -> write(out, object.fields);
            case Map<?, ?> map -> {
                out.writeStartObject();
                for (Map.Entry<?, ?> field : map.entrySet()) {
                    out.writeFieldName(field.getKey().toString());
                    write(out, field.getValue());
                }
                out.writeEndObject();
            }
            case Collection<?> elements -> {
                out.writeStartArray();
                for (Object element : elements) {
                    write(out, element);
                }
                out.writeEndArray();
            }
            case Raw raw -> out.writeRawValue(raw.text());
            case null, default -> out.writeObject(value);
        }
    }

    /** Sets a field, or removes it if the value is null. Returns this object. */
    public Json with(String name, @Nullable Object value) {
        if (value == null) {
            fields.remove(name);
        } else {
            fields.put(name, value);
        }
        return this;
    }

    public @Nullable Object get(String name) {
        Object exact = fields.get(name);
        if (exact != null) {
            return exact;
        }
        for (Map.Entry<String, Object> field : fields.entrySet()) {
            if (field.getKey().equalsIgnoreCase(name)) {
                return field.getValue();
            }
        }
        return null;
    }

    /** Returns a text, a number or a boolean as text; empty if the field is missing. */
    public String text(String name) {
        Object value = get(name);
        return value == null ? "" : asText(name, value);
    }

    /** Like {@link #text(String)}, with a default for a missing or empty text. */
    public String text(String name, String otherwise) {
        String text = text(name);
        return text.isEmpty() ? otherwise : text;
    }

    private static String asText(String name, Object value) {
        if (value instanceof Json || value instanceof Map || value instanceof List) {
            throw wrongType(name, "text");
        }
        return value.toString();
    }

    /** Returns a whole number from 0 to the maximum, which may be in quotes. */
    public long number(String name, long otherwise, long most) {
        String text = text(name);
        try {
            long number = text.isEmpty() ? otherwise : Long.parseLong(text);
            if (number >= 0 && number <= most) {
                return number;
            }
        } catch (NumberFormatException noNumber) {
            // refused below, with the range
        }
        throw wrongType(name, "a whole number from 0 to " + most);
    }

    public boolean flag(String name, boolean otherwise) {
        String text = text(name, String.valueOf(otherwise));
        if (!text.equals("true") && !text.equals("false")) {
            throw wrongType(name, "true or false");
        }
        return text.equals("true");
    }

    /** Returns an empty object if the field is missing. */
    public Json object(String name) {
        Object value = get(name);
        return value == null ? new Json() : asObject(name, value);
    }

    private static Json asObject(String name, Object value) {
        if (value instanceof Json object) {
            return object;
        }
        throw wrongType(name, "an object");
    }

    public List<Json> objects(String name) {
        return list(name).stream().map(element -> asObject(name, element)).toList();
    }

    public List<String> texts(String name) {
        return list(name).stream().map(element -> asText(name, element)).toList();
    }

    private List<?> list(String name) {
        Object value = get(name);
        if (value == null || value instanceof List) {
            return value == null ? List.of() : (List<?>) value;
        }
        throw wrongType(name, "an array");
    }

    /** Returns the exact names of the fields. */
    public Set<String> names() {
        return Collections.unmodifiableSet(fields.keySet());
    }

    /** Returns a new map of all fields, which have to be texts. */
    public Map<String, String> asTexts() {
        Map<String, String> texts = new LinkedHashMap<>();
        fields.forEach((name, value) -> texts.put(name, asText(name, value)));
        return texts;
    }

    private static RefusedException wrongType(String name, String wanted) {
        return RefusedException.badRequest("the field '" + name + "' has to be " + wanted);
    }

    @Override
    public String toString() {
        return write(this);
    }
}

package io.nemcon.admin.group;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes the JSON of the command line and the HTTP port. A record is an object with a field for each component, as {@link
 * JsonSchemas} describes it. Fields may be added, but never removed or changed. Times are ISO 8601
 * in UTC, or null.
 */
public final class JsonText {

    /** Writes the fields of one object. */
    public interface Fields {
        void write(JsonGenerator json) throws IOException;
    }

    /** Writes one element of a list. */
    public interface Element<T> {
        void write(JsonGenerator json, T element) throws IOException;
    }

    private JsonText() {}

    /** Returns the parser's message without the placeholder for the source that Jackson puts into locations. */
    public static String describe(JsonProcessingException malformed) {
        return String.valueOf(malformed.getOriginalMessage()).replaceAll("\\[Source: [^;]*; ([^\\]]*)\\]", "$1");
    }

    public static String object(Fields fields) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            fields.write(json);
            json.writeEndObject();
        }
        return text.toString();
    }

    public static <T> void list(JsonGenerator json, String name, List<T> elements, Element<T> writer)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (T element : elements) {
            writer.write(json, element);
        }
        json.writeEndArray();
    }

    public static void moment(JsonGenerator json, String name, long atMs) throws IOException {
        json.writeFieldName(name);
        write(json, time(atMs));
    }

    /** Returns null for 0, which means that the time is not known. */
    public static @Nullable Instant time(long atMs) {
        return atMs == 0 ? null : Instant.ofEpochMilli(atMs);
    }

    public static @Nullable String nullIfEmpty(String text) {
        return text.isEmpty() ? null : text;
    }

    /** Returns the JSON of a record or a map. */
    public static String of(Object value) throws IOException {
        return object(json -> writeFields(json, value));
    }

    /** Writes the fields of a record or a map into the object that is open. */
    public static void writeFields(JsonGenerator json, Object value) throws IOException {
        if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                json.writeFieldName(String.valueOf(entry.getKey()));
                write(json, entry.getValue());
            }
            return;
        }
        for (RecordComponent field : value.getClass().getRecordComponents()) {
            Object content = read(field, value);
            boolean inline = field.isAnnotationPresent(JsonSchemas.Inline.class);
            if (inline && content != null) {
                writeFields(json, content);
            } else if (!inline && (content != null || !field.isAnnotationPresent(JsonSchemas.Optional.class))) {
                json.writeFieldName(field.getName());
                write(json, content);
            }
        }
    }

    private static @Nullable Object read(RecordComponent field, Object record) {
        try {
            return field.getAccessor().invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("internal error: " + record.getClass() + " has to be public", e);
        }
    }

    public static void write(JsonGenerator json, @Nullable Object value) throws IOException {
        if (value instanceof Record || value instanceof Map) {
            json.writeStartObject();
            writeFields(json, value);
            json.writeEndObject();
        } else if (value instanceof List<?> list) {
            json.writeStartArray();
            for (Object element : list) {
                write(json, element);
            }
            json.writeEndArray();
        } else if (value instanceof Enum<?> constant) {
            json.writeString(constant.name());
        } else {
            json.writeObject(value instanceof Instant ? value.toString() : value);
        }
    }
}

package io.nemcon.harness.process;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes a record to a properties file, and reads it back: so a child process gets its configuration. Components are
 * texts, numbers, truth values, paths, durations, enums, lists of these, and other records; null is left out.
 */
public final class RecordFile {

    private static final String SEPARATOR = ",";

    private RecordFile() {}

    public static void write(Path file, Record values) throws IOException {
        Properties properties = new Properties();
        put(properties, "", values);
        try (Writer out = Files.newBufferedWriter(file)) {
            properties.store(out, null);
        }
    }

    private static void put(Properties properties, String prefix, Record values) {
        for (RecordComponent component : values.getClass().getRecordComponents()) {
            Object value = valueOf(component, values);
            String key = prefix + component.getName();
            if (value instanceof Record record) {
                put(properties, key + ".", record);
            } else if (value instanceof List<?> list) {
                properties.setProperty(key, list.stream().map(RecordFile::text).collect(Collectors.joining(SEPARATOR)));
            } else if (value != null) {
                properties.setProperty(key, text(value));
            }
        }
    }

    private static @Nullable Object valueOf(RecordComponent component, Record values) {
        try {
            component.getAccessor().setAccessible(true);
            return component.getAccessor().invoke(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("no configuration: " + values, e);
        }
    }

    private static String text(Object value) {
        return value instanceof Enum<?> one ? one.name() : value.toString();
    }

    /** @throws IOException if the file can't be read, or is not of such a record */
    public static <R extends Record> R read(Path file, Class<R> type) throws IOException {
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(file)) {
            properties.load(in);
        }
        try {
            return record(properties, "", type);
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new IOException(file + " does not hold a " + type.getSimpleName() + ": " + e, e);
        }
    }

    private static <R> R record(Properties properties, String prefix, Class<R> type)
            throws ReflectiveOperationException {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        @Nullable Object[] values = new @Nullable Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            values[i] = value(properties, prefix + components[i].getName(), components[i]);
        }
        Constructor<R> constructor = type.getDeclaredConstructor(types);
        constructor.setAccessible(true);
        return constructor.newInstance(values);
    }

    private static @Nullable Object value(Properties properties, String key, RecordComponent component)
            throws ReflectiveOperationException {
        Class<?> type = component.getType();
        if (type.isRecord()) {
            boolean there = properties.stringPropertyNames().stream().anyMatch(one -> one.startsWith(key + "."));
            return there ? record(properties, key + ".", type) : null;
        }
        String text = properties.getProperty(key);
        if (text == null) {
            return null;
        }
        if (type == List.class) {
            Type element = ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0];
            return text.isEmpty()
                    ? List.of()
                    : Stream.of(text.split(SEPARATOR, -1))
                            .map(one -> parse(one, (Class<?>) element))
                            .toList();
        }
        return parse(text, type);
    }

    private static Object parse(String text, Class<?> type) {
        if (type == String.class) {
            return text;
        } else if (type == int.class || type == Integer.class) {
            return Integer.valueOf(text);
        } else if (type == long.class || type == Long.class) {
            return Long.valueOf(text);
        } else if (type == boolean.class) {
            return Boolean.valueOf(text);
        } else if (type == Path.class) {
            return Path.of(text);
        } else if (type == Duration.class) {
            return Duration.parse(text);
        }
        return Stream.of(type.getEnumConstants())
                .filter(one -> ((Enum<?>) one).name().equals(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no " + type.getSimpleName() + ": " + text));
    }
}

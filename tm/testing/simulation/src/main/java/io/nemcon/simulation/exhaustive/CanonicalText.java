package io.nemcon.simulation.exhaustive;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Writes an object of the product as text, with every field of it and of what it holds. Objects with equal texts behave
 * alike. A new field of a class is included automatically; the fields to leave out are given to the constructor. Not
 * thread-safe.
 */
final class CanonicalText {

    private static final String OURS = "io.nemcon.";

    /** Only its elements count, and not whether it holds them as a bitmap or encoded. */
    private static final String SEQUENCE_BLOCK = "io.nemcon.core.ledger.SequenceBlock";

    /** Fields to leave out, as {@code Class.field} with simple names. */
    private final Set<String> leftOut;

    private final Map<Class<?>, List<Field>> fields = new HashMap<>();

    CanonicalText(Set<String> leftOut) {
        this.leftOut = Set.copyOf(leftOut);
    }

    String of(Object value) {
        StringBuilder message = new StringBuilder(512);
        write(message, value);
        return message.toString();
    }

    /** Returns the fields that count, including those of superclasses. */
    List<Field> fieldsOf(Class<?> type) {
        return fields.computeIfAbsent(type, this::findFields);
    }

    private List<Field> findFields(Class<?> type) {
        List<Field> found = new ArrayList<>();
        for (Class<?> at = type; at != null && at != Object.class; at = at.getSuperclass()) {
            for (Field field : at.getDeclaredFields()) {
                boolean counts = !Modifier.isStatic(field.getModifiers())
                        && !leftOut.contains(at.getSimpleName() + "." + field.getName());
                if (counts) {
                    field.setAccessible(true);
                    found.add(field);
                }
            }
        }
        found.sort(Comparator.comparing(Field::getName));
        return List.copyOf(found);
    }

    private void write(StringBuilder message, @Nullable Object value) {
        if (value == null
                || value instanceof Number
                || value instanceof Boolean
                || value instanceof Enum<?>
                || value instanceof Character) {
            message.append(value);
        } else if (value instanceof String text) {
            message.append('"').append(text).append('"');
        } else if (value instanceof Map<?, ?> map) {
            writeMap(message, map);
        } else if (value instanceof Collection<?> many) {
            boolean ordered =
                    !(value instanceof Set<?>) || value instanceof LinkedHashSet<?> || value instanceof SortedSet<?>;
            writeAll(message, many, ordered);
        } else if (value.getClass().getName().equals(SEQUENCE_BLOCK)) {
            message.append(Arrays.toString(elementsOf(value).toArray()));
        } else if (value.getClass().getName().startsWith(OURS)) {
            writeFields(message, value);
        } else {
            throw new IllegalStateException(
                    value.getClass() + " can't be told apart: say here what makes two of them equal");
        }
    }

    private static Roaring64Bitmap elementsOf(Object block) {
        try {
            Method bitmap = block.getClass().getDeclaredMethod("bitmap");
            bitmap.setAccessible(true);
            return (Roaring64Bitmap) bitmap.invoke(block);
        } catch (ReflectiveOperationException changed) {
            throw new LinkageError("the elements of a " + SEQUENCE_BLOCK + " can't be read", changed);
        }
    }

    private void writeMap(StringBuilder message, Map<?, ?> map) {
        List<String> entries = new ArrayList<>();
        map.forEach((key, value) -> {
            StringBuilder entry = new StringBuilder();
            write(entry, key);
            entry.append(':');
            write(entry, value);
            entries.add(entry.toString());
        });
        if (!(map instanceof LinkedHashMap<?, ?>) && !(map instanceof SortedMap<?, ?>)) {
            entries.sort(Comparator.naturalOrder());
        }
        message.append(entries);
    }

    private void writeAll(StringBuilder message, Collection<?> many, boolean ordered) {
        List<String> elements = new ArrayList<>();
        for (Object one : many) {
            StringBuilder element = new StringBuilder();
            write(element, one);
            elements.add(element.toString());
        }
        if (!ordered) {
            elements.sort(Comparator.naturalOrder());
        }
        message.append(elements);
    }

    private void writeFields(StringBuilder message, Object value) {
        message.append(value.getClass().getSimpleName()).append('{');
        for (Field field : fieldsOf(value.getClass())) {
            message.append(field.getName()).append('=');
            try {
                write(message, field.get(value));
            } catch (IllegalAccessException impossible) {
                throw new IllegalStateException(field + " was made accessible", impossible);
            }
            message.append(' ');
        }
        message.append('}');
    }
}

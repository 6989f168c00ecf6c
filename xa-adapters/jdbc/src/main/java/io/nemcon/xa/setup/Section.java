package io.nemcon.xa.setup;

import io.nemcon.wire.config.DurationText;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The properties below one prefix. It notes which ones are asked for, so that it can refuse the others. Not thread-safe. */
final class Section {

    private final String prefix;
    private final Collection<String> keys;
    private final Function<String, @Nullable String> values;
    private final Set<String> known = new TreeSet<>();

    Section(String prefix, Collection<String> keys, Function<String, @Nullable String> values) {
        this.prefix = prefix;
        this.keys = keys;
        this.values = values;
    }

    @Nullable
    String get(String name) {
        known.add(name);
        return values.apply(prefix + name);
    }

    /** Gives the value to the action if it is set, and adds the property's name to a refusal. */
    void read(String name, Consumer<String> action) {
        String value = get(name);
        try {
            if (value != null) {
                action.accept(value);
            }
        } catch (IllegalArgumentException | DateTimeParseException refused) {
            throw new IllegalArgumentException(prefix + name + ": " + refused.getMessage(), refused);
        }
    }

    /** Returns the properties of a group such as {@code hikari}, by the rest of their names. */
    Map<String, String> group(String name) {
        known.add(name + ".*");
        String start = prefix + name + ".";
        Map<String, String> found = new TreeMap<>();
        for (String key : keys) {
            String value = key.startsWith(start) ? values.apply(key) : null;
            if (value != null) {
                found.put(key.substring(start.length()), value);
            }
        }
        return found;
    }

    void refuseUnknownKeys() {
        List<String> unknown = keys.stream()
                .filter(key -> key.startsWith(prefix) && !isKnown(key.substring(prefix.length())))
                .sorted()
                .toList();
        if (!unknown.isEmpty()) {
            throw new IllegalArgumentException("Nemcon does not know " + String.join(", ", unknown)
                    + ". The properties that" + " begin with " + prefix + " are: " + String.join(", ", known));
        }
    }

    private boolean isKnown(String name) {
        return known.contains(name) || known.contains(name.substring(0, name.indexOf('.') + 1) + "*");
    }

    static Duration duration(String text) {
        return text.startsWith("P") ? Duration.parse(text) : DurationText.parseOrMillis(text.strip());
    }

    static int number(String text) {
        return Integer.parseInt(text.strip());
    }

    static boolean flag(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("it is true or false, not '" + text + "'");
        };
    }

    static <E extends Enum<E>> E choice(Class<E> type, String text) {
        List<String> names = Stream.of(type.getEnumConstants())
                .map(constant -> constant.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .toList();
        int index = names.indexOf(text.strip().toLowerCase(Locale.ROOT).replace('_', '-'));
        if (index < 0) {
            throw new IllegalArgumentException("it is one of " + names + ", not '" + text + "'");
        }
        return type.getEnumConstants()[index];
    }
}

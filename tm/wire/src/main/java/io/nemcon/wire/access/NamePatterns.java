package io.nemcon.wire.access;

import java.util.List;
import java.util.stream.Stream;

/** A list of names, in which a name that ends with {@code *} stands for all names with that prefix. Immutable. */
public record NamePatterns(List<String> patterns) {

    private static final String WILDCARD = "*";

    public static final NamePatterns ALL = new NamePatterns(List.of(WILDCARD));
    public static final NamePatterns NONE = new NamePatterns(List.of());

    /** @throws IllegalArgumentException if a pattern has a wildcard before its end */
    public NamePatterns {
        patterns = List.copyOf(patterns);
        for (String pattern : patterns) {
            if (pattern.contains(WILDCARD) && pattern.indexOf(WILDCARD) < pattern.length() - 1) {
                throw new IllegalArgumentException("'" + pattern + "' has a * that is not its last character");
            }
        }
    }

    /** Parses a comma-separated list. */
    public static NamePatterns parse(String text) {
        return new NamePatterns(Stream.of(text.split(","))
                .map(String::strip)
                .filter(one -> !one.isEmpty())
                .toList());
    }

    public boolean matches(String name) {
        for (String pattern : patterns) {
            if (pattern.endsWith(WILDCARD)
                    ? name.regionMatches(0, pattern, 0, pattern.length() - 1)
                    : name.equals(pattern)) {
                return true;
            }
        }
        return false;
    }

    public boolean matchesAll() {
        return patterns.contains(WILDCARD);
    }

    @Override
    public String toString() {
        return patterns.isEmpty() ? "none" : String.join(", ", patterns);
    }
}

package io.nemcon.spring.boot.code;

import java.util.List;
import java.util.stream.Stream;

/**
 * The exceptions that arrive at one catch block from a place in its try block. Immutable.
 *
 * @param rules those of the handlers on the way, the innermost first
 */
record Caught(List<Rule> rules) {
    record Rule(Class<?> type, boolean arrives) {}

    static Caught of(Class<?> type) {
        return new Caught(List.of(new Rule(type, true)));
    }

    /** Returns what arrives from the inside of a further handler. */
    Caught inside(Class<?> type, boolean arrives) {
        return new Caught(Stream.concat(
                        Stream.of(new Rule(type, arrives)),
                        rules.stream().filter(rule -> !type.isAssignableFrom(rule.type())))
                .toList());
    }

    boolean includes(Class<?> thrown) {
        return rules.stream()
                .filter(rule -> rule.type().isAssignableFrom(thrown))
                .findFirst()
                .filter(Rule::arrives)
                .isPresent();
    }

    /** Whether the declared exception or one of its subclasses arrives. */
    boolean includesSome(Class<?> declared) {
        return includes(declared) || types().anyMatch(declared::isAssignableFrom);
    }

    Stream<Class<?>> types() {
        return rules.stream().filter(Rule::arrives).map(Rule::type);
    }
}

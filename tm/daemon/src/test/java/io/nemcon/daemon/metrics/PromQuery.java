package io.nemcon.daemon.metrics;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A query in the language of Prometheus (PromQL), as far as alerts and dashboards of this project use it: reading one
 * fails if it is malformed, or if a function gets what it does not take. Remembers which series it selects.
 */
final class PromQuery {

    /** What a part of a query is worth. */
    private enum Kind {
        NUMBER,
        SERIES,
        RANGE
    }

    /** A selection of series, with the labels that it names. */
    record Selected(String metric, Set<String> labels) {}

    private static final Pattern TOKEN = Pattern.compile(
            "\\s*(?:(?<word>[a-zA-Z_:][\\w:]*)|(?<duration>\\d+[smhdw])"
                    + "|(?<number>\\d+(?:\\.\\d+)?)|(?<text>\"(?:[^\"\\\\]|\\\\.)*\")|(?<sign>[=!]~|[=!<>]=|[-+*/%^(){}\\[\\],<>=]))");

    private static final Set<String> AGGREGATES = Set.of("sum", "max", "min", "avg", "count");

    /** Functions, with what they take. */
    private static final Map<String, List<Kind>> FUNCTIONS = Map.of(
            "rate", List.of(Kind.RANGE),
            "count_over_time", List.of(Kind.RANGE),
            "max_over_time", List.of(Kind.RANGE),
            "increase", List.of(Kind.RANGE),
            "predict_linear", List.of(Kind.RANGE, Kind.NUMBER),
            "histogram_quantile", List.of(Kind.NUMBER, Kind.SERIES),
            "vector", List.of(Kind.NUMBER));

    /** Operators between two parts, the weakest first. */
    private static final List<Set<String>> OPERATORS = List.of(
            Set.of("or"),
            Set.of("and", "unless"),
            Set.of("==", "!=", "<", ">", "<=", ">="),
            Set.of("+", "-"),
            Set.of("*", "/", "%"));

    private final String text;
    private final List<String> tokens = new ArrayList<>();
    private final Map<String, Set<String>> selected = new LinkedHashMap<>();
    private int at;

    private PromQuery(String text) {
        this.text = text;
        Matcher next = TOKEN.matcher(text);
        int end = 0;
        while (end < text.stripTrailing().length()) {
            if (!next.find(end) || next.start() != end) {
                throw new IllegalArgumentException(text + ": no PromQL from character " + end);
            }
            tokens.add(next.group().strip());
            end = next.end();
        }
    }

    /** @throws IllegalArgumentException if it is no query whose result can be shown */
    static List<Selected> selectedBy(String text) {
        PromQuery query = new PromQuery(text);
        Kind result = query.operation(0);
        query.require(query.peek() == null, "something follows its end");
        query.require(result != Kind.RANGE, "it gives a range");
        return query.selected.entrySet().stream()
                .map(one -> new Selected(one.getKey(), one.getValue()))
                .toList();
    }

    private @Nullable String peek() {
        return at < tokens.size() ? tokens.get(at) : null;
    }

    private String next() {
        require(at < tokens.size(), "it ends too early");
        return tokens.get(at++);
    }

    private void require(boolean holds, String fault) {
        if (!holds) {
            throw new IllegalArgumentException(
                    text + ": " + fault + ", at " + tokens.subList(Math.min(at, tokens.size()), tokens.size()));
        }
    }

    private void expect(String token) {
        require(next().equals(token), "'" + token + "' is missing");
    }

    private boolean takes(String token) {
        boolean there = token.equals(peek());
        at += there ? 1 : 0;
        return there;
    }

    private Kind operation(int level) {
        if (level == OPERATORS.size()) {
            return part();
        }
        Kind left = operation(level + 1);
        while (peek() != null && OPERATORS.get(level).contains(peek())) {
            next();
            if (takes("on")) {
                labels();
            }
            Kind right = operation(level + 1);
            require(left != Kind.RANGE && right != Kind.RANGE, "a range can't be computed with");
            require(level > 1 || left == Kind.SERIES && right == Kind.SERIES, "sets are made of series");
            left = left == Kind.NUMBER && right == Kind.NUMBER ? Kind.NUMBER : Kind.SERIES;
        }
        return left;
    }

    private Kind part() {
        if (takes("(")) {
            Kind inside = operation(0);
            expect(")");
            return inside;
        }
        String word = next();
        if (word.matches("\\d+(\\.\\d+)?")) {
            return Kind.NUMBER;
        } else if (AGGREGATES.contains(word)) {
            return aggregate();
        } else if ("(".equals(peek())) {
            return call(word);
        }
        require(word.matches("[a-zA-Z_:][\\w:]*"), "'" + word + "' is no metric");
        return selection(word);
    }

    private Kind aggregate() {
        if (takes("by") || takes("without")) {
            labels();
        }
        expect("(");
        require(operation(0) == Kind.SERIES, "only series are aggregated");
        expect(")");
        return Kind.SERIES;
    }

    private void labels() {
        expect("(");
        if (!takes(")")) {
            do {
                require(next().matches("[a-z_]\\w*"), "a label is missing");
            } while (takes(","));
            expect(")");
        }
    }

    private Kind call(String function) {
        List<Kind> taken = FUNCTIONS.get(function);
        require(taken != null, "function " + function + " is unknown here");
        expect("(");
        for (int i = 0; taken != null && i < taken.size(); i++) {
            if (i > 0) {
                expect(",");
            }
            require(operation(0) == taken.get(i), function + " takes " + taken);
        }
        expect(")");
        return Kind.SERIES;
    }

    private Kind selection(String metric) {
        Set<String> labels = selected.computeIfAbsent(metric, first -> new TreeSet<>());
        if (takes("{") && !takes("}")) {
            do {
                labels.add(next());
                require(Set.of("=", "!=", "=~", "!~").contains(next()), "a label is compared by = != =~ !~");
                require(next().startsWith("\""), "a label's value is quoted");
            } while (takes(","));
            expect("}");
        }
        if (!takes("[")) {
            return Kind.SERIES;
        }
        require(next().matches("\\d+[smhdw]"), "a range is a time, as in [5m]");
        expect("]");
        return Kind.RANGE;
    }
}

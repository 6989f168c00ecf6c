package io.nemcon.server.tree.mirror;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses JSON (RFC 8259) into maps, lists, strings, doubles, booleans and nulls. Applications embed this module, so it
 * does not bring a JSON library that could conflict with theirs.
 */
final class JsonParser {

    private static final Pattern LITERAL =
            Pattern.compile("true|false|null|-?(?:0|[1-9]\\d*+)(?:\\.\\d++)?(?:[eE][+-]?\\d++)?");

    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    private final String text;
    private int at;

    private JsonParser(String text) {
        this.text = text;
    }

    /** @throws IllegalArgumentException if the text is not one JSON value, or is nested too deeply */
    static @Nullable Object parse(String text) {
        JsonParser parser = new JsonParser(text);
        Object value = parser.value(0);
        parser.skipWhiteSpace();
        if (parser.at < text.length()) {
            throw parser.malformed();
        }
        return value;
    }

    private @Nullable Object value(int depth) {
        if (depth > MirrorLimits.PAYLOAD_DEPTH_MAX) {
            throw new IllegalArgumentException(
                    "its JSON is nested deeper than the limit payloadDepthMax of " + MirrorLimits.PAYLOAD_DEPTH_MAX);
        }
        if (accept('{')) {
            return object(depth + 1);
        } else if (accept('[')) {
            return array(depth + 1);
        }
        return accept('"') ? string() : literal();
    }

    private Map<String, @Nullable Object> object(int depth) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        if (!accept('}')) {
            do {
                require('"');
                String name = string();
                require(':');
                members.put(name, value(depth));
            } while (accept(','));
            require('}');
        }
        return members;
    }

    private List<@Nullable Object> array(int depth) {
        List<@Nullable Object> elements = new ArrayList<>();
        if (!accept(']')) {
            do {
                elements.add(value(depth));
            } while (accept(','));
            require(']');
        }
        return elements;
    }

    private String string() {
        StringBuilder string = new StringBuilder();
        for (char next = next(); next != '"'; next = next()) {
            string.append(next == '\\' ? escaped() : next);
        }
        return string.toString();
    }

    private char escaped() {
        char kind = next();
        if (ESCAPES.indexOf(kind) >= 0) {
            return ESCAPED.charAt(ESCAPES.indexOf(kind));
        }
        String digits = new String(new char[] {next(), next(), next(), next()});
        if (kind != 'u' || !digits.chars().allMatch(HexFormat::isHexDigit)) {
            throw malformed();
        }
        return (char) HexFormat.fromHexDigits(digits);
    }

    private @Nullable Object literal() {
        Matcher literal = LITERAL.matcher(text).region(at, text.length());
        if (!literal.lookingAt()) {
            throw malformed();
        }
        at = literal.end();
        return switch (literal.group()) {
            case "null" -> null;
            case "true" -> true;
            case "false" -> false;
            default -> Double.valueOf(literal.group());
        };
    }

    private char next() {
        if (at == text.length()) {
            throw malformed();
        }
        return text.charAt(at++);
    }

    private boolean accept(char token) {
        skipWhiteSpace();
        boolean found = at < text.length() && text.charAt(at) == token;
        at += found ? 1 : 0;
        return found;
    }

    private void require(char token) {
        if (!accept(token)) {
            throw malformed();
        }
    }

    private void skipWhiteSpace() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    private IllegalArgumentException malformed() {
        return new IllegalArgumentException("its data is not valid JSON at character " + at);
    }
}

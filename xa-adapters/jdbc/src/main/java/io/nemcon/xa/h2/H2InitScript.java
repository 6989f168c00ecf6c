package io.nemcon.xa.h2;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The setting {@code INIT} of a URL, whose statements H2 runs for each new connection. They may create, fill or drop the
 * application's tables, so side connections must not run them.
 */
final class H2InitScript {

    private static final Pattern INIT = Pattern.compile(";INIT=((?:[^;\\\\]|\\\\.)*+)", Pattern.CASE_INSENSITIVE);

    /** What decides in which schema a session works. */
    private static final Pattern SCHEMA_CHOICE = Pattern.compile(
            "\\s*(?:SET\\s+SCHEMA(?:_SEARCH_PATH)?|USE)\\s.*", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private H2InitScript() {}

    static String removeFrom(String url) {
        return INIT.matcher(url).replaceAll("");
    }

    /** Returns the URL with only those statements that choose the schema. */
    static String keepSchemaChoice(String url) {
        return INIT.matcher(url).replaceAll(init -> {
            String kept = Arrays.stream(init.group(1).split("\\\\;"))
                    .filter(statement -> SCHEMA_CHOICE.matcher(statement).matches())
                    .collect(Collectors.joining("\\;"));
            return kept.isEmpty() ? "" : Matcher.quoteReplacement(";INIT=" + kept);
        });
    }
}

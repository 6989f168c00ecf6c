package io.nemcon.wire.config;

import io.nemcon.core.text.EditDistance;
import java.util.Collection;
import java.util.Locale;

/** Suggests the name that was probably meant. */
final class Likeness {

    /** Number of typing errors that a suggestion may differ by. With more it is another word. */
    private static final int EDITS_MAX = 2;

    private Likeness() {}

    /** {@code "; did you mean 'x'?"}, or nothing. */
    static String suggest(String name, Collection<String> known) {
        String best = "";
        int least = EDITS_MAX + 1;
        for (String one : known) {
            int edits = EditDistance.between(name.toLowerCase(Locale.ROOT), one.toLowerCase(Locale.ROOT));
            if (edits < least) {
                best = one;
                least = edits;
            }
        }
        return best.isEmpty() ? "" : "; did you mean '" + best + "'?";
    }
}

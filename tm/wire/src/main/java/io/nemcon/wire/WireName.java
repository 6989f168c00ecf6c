package io.nemcon.wire;

import io.nemcon.core.id.ForeignText;

/** Checks the names that processes tell each other. */
public final class WireName {

    /** Length of the longest name. */
    public static final int CHARACTERS_MAX = 128;

    private WireName() {}

    /** Throws if a configured name is empty, too long or has control characters. */
    public static void check(String what, String name) {
        boolean fits = !name.isBlank() && name.length() <= CHARACTERS_MAX;
        if (!fits || name.chars().anyMatch(Character::isISOControl) || !ForeignText.isWhole(name)) {
            throw new IllegalArgumentException(what + " must have 1 to " + CHARACTERS_MAX
                    + " characters, without control characters or unpaired surrogates");
        }
    }

    /** Makes the text of a peer fit for a log line and an exception: as {@link ForeignText} says, and not too long. */
    public static String printable(String received, int charactersMax) {
        return ForeignText.shown(received, charactersMax);
    }
}

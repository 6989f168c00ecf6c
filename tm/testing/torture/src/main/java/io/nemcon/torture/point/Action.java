package io.nemcon.torture.point;

import java.util.Locale;

/** Effect of an armed crash point on the process that passes it. */
public enum Action {
    /** The process ends at once. */
    CRASH,
    /** The thread stops there, and the parent then pauses the whole process. */
    PAUSE,
    /** The operation at the point fails. */
    ERROR;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package io.nemcon.core.id;

/** Rules for names that applications choose: 1 to 200 characters, no control character, no blank at either end. */
public final class FreeName {

    static final int LENGTH_MAX = 200;

    private FreeName() {}

    /** @param owner the named thing, as in "a lock" */
    static void require(String owner, String name) {
        if (name.isEmpty() || name.length() > LENGTH_MAX) {
            throw new IllegalArgumentException(
                    owner + "'s name must have 1 to " + LENGTH_MAX + " characters, but has " + name.length());
        }
        if (!name.equals(name.strip()) || hasControlCharacter(name)) {
            throw new IllegalArgumentException(owner + "'s name '" + ForeignText.shown(name)
                    + "' has a control character, or begins or ends with white space");
        }
        if (!ForeignText.isWhole(name)) {
            throw new IllegalArgumentException(owner + "'s name '" + ForeignText.shown(name)
                    + "' is not valid Unicode: it has an unpaired surrogate");
        }
    }

    /**
     * Whether the text has a control character. A loop, not a stream: it is called several times for each row of an
     * answer.
     */
    public static boolean hasControlCharacter(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (Character.isISOControl(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }
}

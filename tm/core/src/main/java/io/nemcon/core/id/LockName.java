package io.nemcon.core.id;

/** The name of a lock: 1 to 200 characters, no control character, no blank at either end. */
public record LockName(String value) implements Comparable<LockName> {

    /** Characters in the name of a lock. */
    public static final int LENGTH_MAX = FreeName.LENGTH_MAX;

    public LockName {
        FreeName.require("a lock", value);
    }

    @Override
    public int compareTo(LockName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}

package io.nemcon.core.id;

/** The name of a service: 1 to 200 characters, no control character, no blank at either end. */
public record ServiceName(String value) implements Comparable<ServiceName> {

    /** Characters in the name of a service. */
    public static final int LENGTH_MAX = FreeName.LENGTH_MAX;

    public ServiceName {
        FreeName.require("a service", value);
    }

    @Override
    public int compareTo(ServiceName other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}

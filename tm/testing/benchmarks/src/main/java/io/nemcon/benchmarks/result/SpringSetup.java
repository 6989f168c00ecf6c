package io.nemcon.benchmarks.result;

/** The configurations of the application that {@code nemcon bench spring} compares. */
public enum SpringSetup {
    PLAIN("plain"),
    ONE_DATABASE("nemcon-one"),
    /** The work does not use the second database. */
    TWO_DATABASES("nemcon-two");

    private final String text;

    SpringSetup(String text) {
        this.text = text;
    }

    /** Returns its name in options and results. */
    @Override
    public String toString() {
        return text;
    }
}

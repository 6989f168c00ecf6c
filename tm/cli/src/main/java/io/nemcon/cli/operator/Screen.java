package io.nemcon.cli.operator;

import java.io.Console;

/** Finds out whether a person reads the output, or a program. */
final class Screen {

    private Screen() {}

    /** Whether standard output is a terminal, and not a pipe or a file. */
    static boolean isTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}

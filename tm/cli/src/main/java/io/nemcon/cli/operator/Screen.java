package io.nemcon.cli.operator;

import java.io.Console;

/** Finds out whether a person reads the output, or a program. */
final class Screen {

    private Screen() {}

    /** Whether standard output is a terminal, and not a pipe or a file. */
    @SuppressWarnings("SystemConsoleNull")
    static boolean isTerminal() {
        Console console = System.console();
        if (console == null) {
            return false;
        }
        try {
            // From Java 22 on, there may be a console without a terminal.
            return (Boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException olderJava) {
            return true;
        }
    }
}

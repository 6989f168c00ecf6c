package io.nemcon.harness;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * Output for people: lines that stay, and one live line that is rewritten where a terminal allows it. Thread-safe.
 *
 * <p>The live line goes to standard error, since nobody needs to keep it.
 */
public final class Screen {

    private static final String CLEAR_LINE = "\r\033[K";

    private final PrintWriter lines;
    private final PrintWriter live;
    private final boolean rewrites;

    /** Creates output without a live line. */
    public Screen(PrintWriter lines) {
        this(lines, lines, false);
    }

    /** @param rewrites whether {@code live} is a terminal */
    public Screen(PrintWriter lines, PrintWriter live, boolean rewrites) {
        this.lines = lines;
        this.live = live;
        this.rewrites = rewrites;
    }

    /** Whether standard error is a terminal, as far as the platform tells. */
    public static boolean standardErrorIsTerminal() {
        Path standardError = Path.of("/proc/self/fd/2");
        if (!Files.isSymbolicLink(standardError)) {
            return System.console() != null;
        }
        try {
            String target = Files.readSymbolicLink(standardError).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty");
        } catch (IOException e) {
            return false;
        }
    }

    public boolean rewrites() {
        return rewrites;
    }

    /** Prints a line that stays. */
    public synchronized void say(String line) {
        clearLive();
        lines.println(line);
        lines.flush();
    }

    /** Prints a line that stays, formatted as {@link String#format} does. */
    public void say(String format, Object... values) {
        say(String.format(Locale.ROOT, format, values));
    }

    /** Prints the live line. */
    public synchronized void live(String text) {
        if (rewrites) {
            live.print(CLEAR_LINE + text);
        } else {
            live.println(text);
        }
        live.flush();
    }

    public synchronized void clearLive() {
        if (rewrites) {
            live.print(CLEAR_LINE);
            live.flush();
        }
    }
}

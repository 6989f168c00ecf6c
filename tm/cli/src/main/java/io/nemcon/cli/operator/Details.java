package io.nemcon.cli.operator;

import java.io.PrintWriter;

/** Prints the details of one object: lines of a label and a text, which is wrapped at blanks. */
public final class Details {

    private static final int LABEL_WIDTH = 12;

    private final PrintWriter out;

    public Details(PrintWriter out) {
        this.out = out;
    }

    /** Prints one line that is never wrapped, so that a command in it can be copied. */
    void unwrapped(String label, String text) {
        out.println(label + " ".repeat(LABEL_WIDTH - label.length()) + Text.clean(text));
    }

    /** Prints one line. With an empty label it continues the line before. */
    public Details line(String label, String message) {
        StringBuilder line = new StringBuilder(label).append(" ".repeat(LABEL_WIDTH - label.length()));
        int column = LABEL_WIDTH;
        for (String word : Text.clean(message).split(" ", -1)) {
            if (column > LABEL_WIDTH && column + 1 + word.length() > Table.WIDTH) {
                line.append(System.lineSeparator()).append(" ".repeat(LABEL_WIDTH));
                column = LABEL_WIDTH;
            } else if (column > LABEL_WIDTH) {
                line.append(' ');
                column++;
            }
            line.append(word);
            column += word.length();
        }
        out.println(line.toString().stripTrailing());
        return this;
    }
}

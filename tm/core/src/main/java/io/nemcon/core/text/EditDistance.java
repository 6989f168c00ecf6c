package io.nemcon.core.text;

import java.util.Arrays;

/** Counts typing errors, so that a message can suggest the name that was probably meant. */
public final class EditDistance {

    private EditDistance() {}

    /**
     * Counts the characters that are missing, extra, wrong, or swapped with their neighbour. This is the optimal string
     * alignment distance.
     */
    public static int between(String from, String to) {
        int[][] edits = new int[from.length() + 1][to.length() + 1];
        Arrays.setAll(edits[0], column -> column);
        for (int i = 1; i <= from.length(); i++) {
            edits[i][0] = i;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = edits[i - 1][j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
                edits[i][j] = Math.min(replaced, Math.min(edits[i - 1][j], edits[i][j - 1]) + 1);
                if (i > 1
                        && j > 1
                        && from.charAt(i - 1) == to.charAt(j - 2)
                        && from.charAt(i - 2) == to.charAt(j - 1)) {
                    edits[i][j] = Math.min(edits[i][j], edits[i - 2][j - 2] + 1);
                }
            }
        }
        return edits[from.length()][to.length()];
    }
}

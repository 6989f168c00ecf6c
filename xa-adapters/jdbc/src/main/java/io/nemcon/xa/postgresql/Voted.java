package io.nemcon.xa.postgresql;

/**
 * Answer to a vote in undo mode that may have committed other branches.
 *
 * @param number the transaction's id
 * @param hasWaited whether a statement of the transaction had to wait for a branch
 * @param others number of others that are committed
 */
record Voted(long number, boolean hasWaited, int others) {

    static Voted of(String answer) {
        long bits = Long.parseLong(answer);
        return new Voted(bits >> 5, (bits & 1) != 0, (int) (bits >> 1 & 15));
    }
}

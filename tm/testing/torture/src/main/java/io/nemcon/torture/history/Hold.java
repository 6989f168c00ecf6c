package io.nemcon.torture.history;

/**
 * One grant of a lock, as seen by its holder. Immutable.
 *
 * <p>Times are those of {@link System#nanoTime}, which all processes of one machine share, and which no jump of a wall
 * clock affects.
 *
 * @param holder the thread, and the app's incarnation
 * @param askedNs before the lock was requested; before the first of them if earlier requests had timed out
 * @param queuedNs when the group was known to have the claim, granted or waiting; 0 if that is unknown
 * @param heardNs when the grant arrived
 * @param surelyNs the last time at which the holder was certain to have the lock; 0 if it never was
 * @param reliedNs before the call of a commit that relied on the lock and was reported committed; 0 if there was none
 * @param stored number that it wrote to a store with fencing; 0 if none
 */
public record Hold(
        String holder,
        String lock,
        long token,
        long askedNs,
        long queuedNs,
        long heardNs,
        long surelyNs,
        long reliedNs,
        long stored) {

    /** Creates a hold at the time of its grant. */
    public static Hold granted(String holder, String lock, long token, long askedNs, long queuedNs, long heardNs) {
        return new Hold(holder, lock, token, askedNs, queuedNs, heardNs, 0, 0, 0);
    }

    public Hold until(long instantNs) {
        return new Hold(holder, lock, token, askedNs, queuedNs, heardNs, instantNs, reliedNs, stored);
    }

    public Hold reliedOn(long instantNs) {
        return new Hold(holder, lock, token, askedNs, queuedNs, heardNs, surelyNs, instantNs, stored);
    }

    public Hold storing(long number) {
        return new Hold(holder, lock, token, askedNs, queuedNs, heardNs, surelyNs, reliedNs, number);
    }

    @Override
    public String toString() {
        return "token " + token + " of " + holder;
    }
}

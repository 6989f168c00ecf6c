package io.nemcon.client.session;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives out rising numbers, from 1. Each is open until it is closed, and the lowest open one is always known.
 * Thread-safe.
 *
 * <p>Open numbers are a linked list in rising order, so that opening, closing and finding the lowest are a few
 * assignments under a lock that is never held for anything else. {@link #lowest} reads without the lock: what it
 * returns is never higher than a number that is open or will be opened, and it never goes back.
 */
final class NumberWindow<S extends NumberWindow.Slot> {

    /** One number. The links belong to the window. */
    abstract static class Slot {
        private long number;
        private boolean open;
        private boolean counted;
        private @Nullable Slot before;
        private @Nullable Slot after;

        /** Returns the number; 0 before the slot is opened. */
        final long number() {
            return number;
        }
    }

    private final int openMax;
    private @Nullable Slot first;
    private @Nullable Slot last;
    private long next = 1;

    /** Guarded by this. */
    private int size;

    /** Open numbers that count towards the limit. Guarded by this. */
    private int counted;

    private volatile long lowest = 1;

    /** @param openMax limit of open numbers */
    NumberWindow(int openMax) {
        this.openMax = openMax;
    }

    /** Gives the slot the next number; false if the limit is reached. A slot is opened once. */
    boolean open(S slot) {
        Slot opening = slot;
        synchronized (this) {
            if (counted >= openMax) {
                return false;
            }
            opening.number = next++;
            opening.open = true;
            opening.counted = true;
            counted++;
            opening.before = last;
            if (last == null) {
                first = opening;
            } else {
                last.after = opening;
            }
            last = opening;
            size++;
            return true;
        }
    }

    /** Closes the slot; false if it was closed before. */
    boolean close(S slot) {
        Slot closing = slot;
        synchronized (this) {
            if (!closing.open) {
                return false;
            }
            closing.open = false;
            uncount(closing);
            unlink(closing);
            size--;
            lowest = first == null ? next : first.number;
            return true;
        }
    }

    /** The slot stays open, but makes room for another one. */
    synchronized void makeRoom(S slot) {
        uncount(slot);
    }

    private void uncount(Slot slot) {
        if (slot.counted) {
            slot.counted = false;
            counted--;
        }
    }

    private void unlink(Slot slot) {
        if (slot.before == null) {
            first = slot.after;
        } else {
            slot.before.after = slot.after;
        }
        if (slot.after == null) {
            last = slot.before;
        } else {
            slot.after.before = slot.before;
        }
        slot.before = null;
        slot.after = null;
    }

    /** Returns the lowest open number, or the next one if none is open. */
    long lowest() {
        return lowest;
    }

    synchronized int size() {
        return size;
    }

    /** Returns the highest number given out; 0 before the first. */
    synchronized long newest() {
        return next - 1;
    }

    /** Whether the number was ever given out. */
    synchronized boolean wasOpened(long number) {
        return number < next;
    }

    /** Visits each open slot, lowest first, under the lock: the visitor must be quick and must not call this object. */
    @SuppressWarnings("unchecked") // only open() links slots, and it takes nothing but S
    synchronized void forEachOpen(Consumer<? super S> visitor) {
        for (Slot slot = first; slot != null; slot = slot.after) {
            visitor.accept((S) slot);
        }
    }
}

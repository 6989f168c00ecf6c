package io.nemcon.torture.proxy;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A stream in pieces that can be lost or duplicated as a whole. Used by one thread. */
interface Pieces {

    /** Returns the next piece; null at the end. */
    byte @Nullable [] next() throws IOException;

    /** Whether the last piece may be left out or duplicated. */
    boolean mayBeLost();

    /** Whether a part of the next piece has already arrived. */
    boolean moreIsThere() throws IOException;
}

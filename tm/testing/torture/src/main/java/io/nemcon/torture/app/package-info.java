/**
 * The app of a torture run, a process of its own: transfers and appends over two or three databases, and the history
 * that it writes.
 *
 * <p>May import Nemcon as any application does, and {@code torture.history}. Start reading at
 * {@link io.nemcon.torture.app.TortureApp}.
 */
@NullMarked
package io.nemcon.torture.app;

import org.jspecify.annotations.NullMarked;

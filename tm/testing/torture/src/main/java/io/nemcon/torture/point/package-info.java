/**
 * Crash points, and the processes of the crash matrix: a coordinator node, and an app, in which they are armed over
 * standard input. The points are woven into the product's classes, which know nothing of them.
 *
 * <p>May import Nemcon as any application does, and its server. Start reading at
 * {@link io.nemcon.torture.point.CrashPoints}.
 */
@NullMarked
package io.nemcon.torture.point;

import org.jspecify.annotations.NullMarked;

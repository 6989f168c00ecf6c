/**
 * Known bugs, to find out whether the torture finds them: one is woven into the product's classes for the processes of
 * a run. The product has no switch for any.
 *
 * <p>May import the product, {@code torture.woven} and Byte Buddy. Start reading at
 * {@link io.nemcon.torture.planted.WovenBug}.
 */
@NullMarked
package io.nemcon.torture.planted;

import org.jspecify.annotations.NullMarked;

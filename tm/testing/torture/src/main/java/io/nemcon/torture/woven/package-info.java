/**
 * Weaves code of tests into the product's classes, for processes that are started with the result. The product itself
 * has no line for any test.
 *
 * <p>May import Byte Buddy, and nothing of the project. Start reading at {@link io.nemcon.torture.woven.WovenClasses}.
 */
@NullMarked
package io.nemcon.torture.woven;

import org.jspecify.annotations.NullMarked;

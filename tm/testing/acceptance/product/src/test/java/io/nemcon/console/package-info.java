/** Tests of the console in a real browser; {@code /browser} among the test's resources has what is not Java. */
@NullMarked
package io.nemcon.console;

import org.jspecify.annotations.NullMarked;

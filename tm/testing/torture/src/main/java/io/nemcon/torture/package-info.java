/**
 * {@code nemcon torture}: runs transactions on real processes under SIGKILL, SIGSTOP, database restarts and network
 * faults on every link. Then it heals everything, and checks the recorded history.
 *
 * <p>May import the packages below it, the harness of samples, picocli and Jackson. Start reading at
 * {@link io.nemcon.torture.Torture}.
 */
@NullMarked
package io.nemcon.torture;

import org.jspecify.annotations.NullMarked;

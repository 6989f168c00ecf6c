/**
 * Child processes: starts them, talks to them, sends them signals, and never leaves one behind.
 *
 * <p>May import the JDK. Start reading at {@link io.nemcon.harness.process.ChildProcess}.
 */
@NullMarked
package io.nemcon.harness.process;

import org.jspecify.annotations.NullMarked;

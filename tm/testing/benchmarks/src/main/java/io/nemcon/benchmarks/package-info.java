/**
 * {@code nemcon bench}: the same work under Nemcon and its peers, in turns, each time in a JVM of its own.
 *
 * <p>May import the packages below it, the harness of samples, picocli and Jackson. Start reading at
 * {@link io.nemcon.benchmarks.Benchmark}; what a command measures is in the class of its name.
 */
@NullMarked
package io.nemcon.benchmarks;

import org.jspecify.annotations.NullMarked;

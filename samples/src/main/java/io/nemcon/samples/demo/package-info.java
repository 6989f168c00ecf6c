/**
 * {@code nemcon demo}: runs coordinator nodes, databases and apps as processes, kills two of them, and counts the
 * money.
 *
 * <p>May import the packages below it, picocli and Jackson. Start reading at {@link io.nemcon.samples.demo.Demo}.
 */
@NullMarked
package io.nemcon.samples.demo;

import org.jspecify.annotations.NullMarked;

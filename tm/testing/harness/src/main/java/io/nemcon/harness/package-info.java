/**
 * The common part of samples, torture and benchmarks, which all start processes: a folder, an orderly end, output for
 * people, and outcomes.
 *
 * <p>May import {@code io.nemcon.client} as an application does, picocli and Jackson. Start reading at {@link
 * io.nemcon.harness.Teardown}.
 */
@NullMarked
package io.nemcon.harness;

import org.jspecify.annotations.NullMarked;

/** What the guards of undo mode cost writers that do not use Nemcon. */
@NullMarked
package io.nemcon.benchmarks.writers;

import org.jspecify.annotations.NullMarked;

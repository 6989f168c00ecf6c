/** Compares transactions in one database with those of a plain pool. Start reading at {@code LocalCost}. */
@NullMarked
package io.nemcon.benchmarks.local;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.nemcon.benchmarks.failover;

import org.jspecify.annotations.NullMarked;

@NullMarked
package io.nemcon.benchmarks.result;

import org.jspecify.annotations.NullMarked;

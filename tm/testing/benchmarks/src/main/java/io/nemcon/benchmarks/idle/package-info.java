/**
 * Measures what clients and data sources cost while they do nothing. Start reading at {@code IdleClients} or
 * {@code IdleDataSources}.
 */
@NullMarked
package io.nemcon.benchmarks.idle;

import org.jspecify.annotations.NullMarked;

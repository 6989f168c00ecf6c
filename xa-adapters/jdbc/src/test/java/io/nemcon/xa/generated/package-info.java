/**
 * Generates transactions from a seed, runs them on real databases, and compares what the caller was told with the rows.
 * It uses only the public API. A {@code Setup} says how a database is declared, a {@code Plan} what one transaction
 * does, and {@code Trial} has the checks.
 */
package io.nemcon.xa.generated;

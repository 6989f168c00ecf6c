/**
 * Reports for a person when a check has failed: the story of a transaction, from the history, the databases, the faults
 * and the logs.
 *
 * <p>May import {@code torture}'s history, check and world. Start reading at
 * {@link io.nemcon.torture.report.Stories}.
 */
@NullMarked
package io.nemcon.torture.report;

import org.jspecify.annotations.NullMarked;

/**
 * Runs worlds, seed by seed: results, speed, and the reduction of schedules that fail.
 *
 * <p>May import: every other package of the simulation but {@code cli}. Start reading at
 * {@link io.nemcon.simulation.run.SeedRun}.
 */
@NullMarked
package io.nemcon.simulation.run;

import org.jspecify.annotations.NullMarked;

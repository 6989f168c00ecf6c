/**
 * Generates small Spring programs, runs each with and without the starter, and compares what they observe.
 *
 * <p>Start reading at {@link io.nemcon.programs.GeneratedProgramsIT}. {@link io.nemcon.programs.Difference} lists all
 * that may differ.
 */
package io.nemcon.programs;

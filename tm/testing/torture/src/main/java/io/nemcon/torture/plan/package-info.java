/**
 * The plan of a torture run: what is done to whom, and when. It is data, drawn from a seed before anything starts.
 *
 * <p>May import the JDK alone. Start reading at {@link io.nemcon.torture.plan.FaultPlan}.
 */
@NullMarked
package io.nemcon.torture.plan;

import org.jspecify.annotations.NullMarked;

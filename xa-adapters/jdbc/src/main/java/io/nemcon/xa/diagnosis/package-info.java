/**
 * Results of examining a database, as text for a person.
 *
 * <p>May import: nothing of ours. Start reading at {@link io.nemcon.xa.diagnosis.Diagnosis}.
 */
@NullMarked
package io.nemcon.xa.diagnosis;

import org.jspecify.annotations.NullMarked;

/**
 * Formats values and compares names for messages, in the same way in all modules.
 *
 * <p>Imports nothing of the project. Start reading at {@link io.nemcon.core.text.Durations}.
 */
@NullMarked
package io.nemcon.core.text;

import org.jspecify.annotations.NullMarked;

/**
 * Reads the SQL of applications. Only this package knows how each database writes quotes and comments. It splits a text
 * into tokens once, and everything that Nemcon wants to know about the text is derived from those.
 *
 * <p>Imports nothing of Nemcon. Start reading at {@link io.nemcon.xa.text.SqlText}.
 */
@NullMarked
package io.nemcon.xa.text;

import org.jspecify.annotations.NullMarked;

/** Risks: set-ups and code paths in which data can go wrong, and which Nemcon reports or refuses. */
@NullMarked
package io.nemcon.client.risk;

import org.jspecify.annotations.NullMarked;

/** Decides which calls of services may work in a transaction. */
@NullMarked
package io.nemcon.core.calls;

import org.jspecify.annotations.NullMarked;

/**
 * Decides which calls of services may work in a transaction. The leader admits calls in its memory ({@link
 * io.nemcon.core.calls.AdmittedCalls}), and each service keeps its own part of that state ({@link
 * io.nemcon.core.calls.SessionCalls}), from which a new leader rebuilds it. The model is {@code admission.pml}.
 */
@NullMarked
package io.nemcon.core.calls;

import org.jspecify.annotations.NullMarked;

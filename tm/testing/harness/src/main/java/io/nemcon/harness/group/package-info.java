/**
 * coordinator nodes and agents as processes of their own, started by the command line as an operator would.
 *
 * <p>May import {@code fixtures.process} and {@code harness.database}. Start reading at
 * {@link io.nemcon.harness.group.TmGroup}.
 */
@NullMarked
package io.nemcon.harness.group;

import org.jspecify.annotations.NullMarked;

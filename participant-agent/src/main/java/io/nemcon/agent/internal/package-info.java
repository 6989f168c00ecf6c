/** Parts of the agent for Nemcon's other modules, not for applications. */
// May import: core, node, client.
@NullMarked
package io.nemcon.agent.internal;

import org.jspecify.annotations.NullMarked;

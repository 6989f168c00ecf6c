/** Connects the parts that serve Eureka's and Consul's clients with a node. */
@NullMarked
package io.nemcon.protocols.discovery;

import org.jspecify.annotations.NullMarked;

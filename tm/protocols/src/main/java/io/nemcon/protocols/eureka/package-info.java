/**
 * Serves Eureka's clients, in JSON only. Start reading at {@link io.nemcon.protocols.eureka.EurekaRoutes}, which every
 * node with that port has, and at {@link io.nemcon.protocols.eureka.EurekaRegistrar}, which the leader has.
 */
@NullMarked
package io.nemcon.protocols.eureka;

import org.jspecify.annotations.NullMarked;

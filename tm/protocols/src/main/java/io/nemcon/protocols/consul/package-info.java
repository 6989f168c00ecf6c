/**
 * Serves the service discovery of Consul's clients. The address of a client takes the place of its Consul agent. Start
 * reading at {@link io.nemcon.protocols.consul.ConsulRoutes}, which every node with that port has, and at {@link
 * io.nemcon.protocols.consul.ConsulRegistrar}, which the leader has.
 */
@NullMarked
package io.nemcon.protocols.consul;

import org.jspecify.annotations.NullMarked;

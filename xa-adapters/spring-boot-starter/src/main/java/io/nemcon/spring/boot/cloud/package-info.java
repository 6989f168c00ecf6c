/**
 * Spring Cloud's service discovery and registration on Nemcon's registry.
 *
 * <p>May import: the client, services, Spring, Spring Cloud Commons, Reactor, the actuator. Start reading at
 * {@link io.nemcon.spring.boot.cloud.CloudAutoConfiguration}.
 */
@NullMarked
package io.nemcon.spring.boot.cloud;

import org.jspecify.annotations.NullMarked;

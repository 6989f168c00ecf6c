/**
 * Spring Boot applications on both sides of a call: a service with JPA, and a caller with Spring Cloud and Apache's
 * HTTP client.
 *
 * <p>Start reading at {@link io.nemcon.springcalls.SpringServicesIT}.
 */
@NullMarked
package io.nemcon.springcalls;

import org.jspecify.annotations.NullMarked;

/** Transactions over several databases in a Spring application without Spring Boot. */
@NullMarked
package io.nemcon.spring;

import org.jspecify.annotations.NullMarked;

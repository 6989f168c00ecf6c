/**
 * Ordinary work in one database, done by a Spring Boot application with Nemcon's starter and without it.
 *
 * <p>May import {@code result}. Start reading at {@link io.nemcon.benchmarks.spring.SpringProcess}.
 */
@NullMarked
package io.nemcon.benchmarks.spring;

import org.jspecify.annotations.NullMarked;

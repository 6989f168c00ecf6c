/** Finds the risks in how an application uses Spring's {@code @Transactional}. */
@NullMarked
package io.nemcon.spring.boot.risk;

import org.jspecify.annotations.NullMarked;

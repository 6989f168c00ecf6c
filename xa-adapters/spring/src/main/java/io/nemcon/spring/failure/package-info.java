/** What stops the start of an application context. */
@NullMarked
package io.nemcon.spring.failure;

import org.jspecify.annotations.NullMarked;

/** Tests services with the exception handlers, interceptors and executors that web applications usually have. */
@NullMarked
package io.nemcon.webcode;

import org.jspecify.annotations.NullMarked;

/**
 * The reasons for which the starter refuses to start an application, and the analyzers that explain them with a
 * remedy. Of the starter it imports only {@code resource}. Start reading at {@code UnsafeBeanException}.
 */
@NullMarked
package io.nemcon.spring.boot.failure;

import org.jspecify.annotations.NullMarked;

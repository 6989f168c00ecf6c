/** Reports the risks of a database to its client. Imports only {@code spi} and {@code diagnosis} of the adapters. */
@NullMarked
package io.nemcon.xa.internal;

import org.jspecify.annotations.NullMarked;

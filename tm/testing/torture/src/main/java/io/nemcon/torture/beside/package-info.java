/**
 * Cells of the crash matrix for what takes part in transactions beside the databases that Nemcon has adapters for: a
 * message broker, an outbox with its receiver, any vendor's {@code XADataSource}, and other services. Real processes
 * are killed, and then both sides have to have the same.
 *
 * <p>May import {@code torture.matrix}, {@code torture.point}, the harness of samples, and Nemcon as any application
 * does. Start reading at {@link io.nemcon.torture.beside.BesideCells} and {@link io.nemcon.torture.beside.BesideApp}.
 */
@NullMarked
package io.nemcon.torture.beside;

import org.jspecify.annotations.NullMarked;

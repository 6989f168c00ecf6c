/**
 * Makes persistence units take part in transactions, and checks each connection that they get. Start reading at {@link
 * io.nemcon.spring.jpa.PersistenceUnits}.
 *
 * <p>May import: the client, the adapters, {@code failure}, {@code joined}, {@code routing}, Spring, persistence providers.
 */
@NullMarked
package io.nemcon.spring.jpa;

import org.jspecify.annotations.NullMarked;

/**
 * Sends each statement of a transaction to the database that a routing data source names. Start reading at {@link
 * io.nemcon.spring.routing.RoutedDataSource}.
 */
// May import: client, spring.boot.failure, Spring.
@NullMarked
package io.nemcon.spring.routing;

import org.jspecify.annotations.NullMarked;

/**
 * Health checks, views and actions for operators, which the command line and the HTTP API share. They send their
 * requests with {@link io.nemcon.admin.group.GroupClient}.
 *
 * <p>May import: {@code admin.rules}, {@code admin.group}, {@code core}, {@code node}, {@code wire}, {@code server}.
 * Start reading at {@link io.nemcon.admin.HealthCheck}.
 */
@NullMarked
package io.nemcon.admin;

import org.jspecify.annotations.NullMarked;

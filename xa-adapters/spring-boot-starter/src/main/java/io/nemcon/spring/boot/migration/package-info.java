/**
 * Runs Flyway and Liquibase before a database is used, and keeps its undo log in step with the migrated tables.
 * Start reading at {@code Migrations}.
 */
@NullMarked
package io.nemcon.spring.boot.migration;

import org.jspecify.annotations.NullMarked;

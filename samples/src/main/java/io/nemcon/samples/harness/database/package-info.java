/**
 * Database servers with a bank in each: starts, crashes and stops them, and looks for prepared branches. A
 * PostgreSQL server can have a {@link io.nemcon.samples.harness.database.Standby}, a
 * {@link io.nemcon.samples.harness.database.BaseBackup} and a {@link io.nemcon.samples.harness.database.PgBouncer}.
 *
 * <p>May import {@code harness.process}. Start reading at {@link io.nemcon.samples.harness.database.BankServer}.
 */
@NullMarked
package io.nemcon.samples.harness.database;

import org.jspecify.annotations.NullMarked;

/**
 * Database servers with a bank in each: starts, crashes and stops them, and looks for prepared branches. A
 * PostgreSQL server can have a {@link io.nemcon.fixtures.database.Standby}, a
 * {@link io.nemcon.fixtures.database.BaseBackup} and a {@link io.nemcon.fixtures.database.PgBouncer}.
 *
 * <p>May import {@code fixtures.process}. Start reading at {@link io.nemcon.harness.database.BankServer}.
 */
@NullMarked
package io.nemcon.harness.database;

import org.jspecify.annotations.NullMarked;

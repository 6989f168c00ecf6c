/**
 * Checks whether a MariaDB or MySQL server can take part in transactions: at the start, while an application runs, and
 * for the doctor.
 *
 * <p>May import from this adapter: {@code innodb.inspection} and what that may import. Start reading at
 * {@link io.nemcon.xa.innodb.check.InnoDbFacts}.
 */
@NullMarked
package io.nemcon.xa.innodb.check;

import org.jspecify.annotations.NullMarked;

/** Incidents: problems that only an operator can resolve, and the means to resolve those of an embedded ledger. */
@NullMarked
package io.nemcon.client.incident;

import org.jspecify.annotations.NullMarked;

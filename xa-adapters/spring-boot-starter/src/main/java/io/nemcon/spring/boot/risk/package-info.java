/** Rolls back the transactions that an application leaves open, and adds the checks of risks to its beans. */
@NullMarked
package io.nemcon.spring.boot.risk;

import org.jspecify.annotations.NullMarked;

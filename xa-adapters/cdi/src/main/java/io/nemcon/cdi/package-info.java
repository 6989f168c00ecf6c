/** Transactions, their scope and their observers in a CDI container without a transaction manager. */
@NullMarked
package io.nemcon.cdi;

import org.jspecify.annotations.NullMarked;

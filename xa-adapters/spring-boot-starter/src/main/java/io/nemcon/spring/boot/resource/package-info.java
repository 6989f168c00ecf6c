/**
 * What databases and brokers have in common: their names, their registration for recovery, and the order in which
 * they are closed. Imports no other package of the starter. Start reading at {@code ResourceNames}.
 */
@NullMarked
package io.nemcon.spring.boot.resource;

import org.jspecify.annotations.NullMarked;

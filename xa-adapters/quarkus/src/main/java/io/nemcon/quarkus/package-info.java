/** Makes Nemcon commit the data sources of a Quarkus application atomically, in the transactions of Quarkus. */
@NullMarked
package io.nemcon.quarkus;

import org.jspecify.annotations.NullMarked;

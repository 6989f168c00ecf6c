/** Opens a client and its data sources from properties, for integrations with frameworks and for plain Java. */
@NullMarked
package io.nemcon.xa.setup;

import org.jspecify.annotations.NullMarked;

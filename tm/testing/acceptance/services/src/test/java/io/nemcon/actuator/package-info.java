/** Tests Nemcon's Actuator endpoint over HTTP. */
@NullMarked
package io.nemcon.actuator;

import org.jspecify.annotations.NullMarked;

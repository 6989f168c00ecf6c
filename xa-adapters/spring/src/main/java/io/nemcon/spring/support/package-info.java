/** What the beans of this library and of the starter have in common. Imports only Spring. */
@NullMarked
package io.nemcon.spring.support;

import org.jspecify.annotations.NullMarked;

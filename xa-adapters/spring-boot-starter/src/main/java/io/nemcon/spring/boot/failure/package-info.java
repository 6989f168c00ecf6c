/** How the starter refuses to start an application in which work would be lost. Imports no other package of Nemcon. */
@NullMarked
package io.nemcon.spring.boot.failure;

import org.jspecify.annotations.NullMarked;

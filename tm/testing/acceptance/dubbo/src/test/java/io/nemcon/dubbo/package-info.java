/** Runs the Dubbo sample against a node that is both its registry and its transaction coordinator. */
@NullMarked
package io.nemcon.dubbo;

import org.jspecify.annotations.NullMarked;

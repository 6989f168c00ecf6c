/** Upgrades from earlier releases, which {@code .ci/build-release} builds from Git history. */
@NullMarked
package io.nemcon.endtoend.upgrade;

import org.jspecify.annotations.NullMarked;

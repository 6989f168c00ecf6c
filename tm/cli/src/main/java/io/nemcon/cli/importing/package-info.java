/** {@code nemcon import}: copies the state of another coordination service into a group. */
@NullMarked
package io.nemcon.cli.importing;

import org.jspecify.annotations.NullMarked;

/**
 * Keeps the data that Nemcon stores from the other users of a machine.
 *
 * <p>May import: nothing of the project. Start reading at {@link io.nemcon.node.files.OwnerOnly}.
 */
@NullMarked
package io.nemcon.node.files;

import org.jspecify.annotations.NullMarked;

/**
 * Questions and commands of operators to a group, and the JSON of the answers. The command line and the HTTP port
 * share it.
 *
 * <p>May import: {@code core}, {@code node}, {@code wire}, {@code client.group}, {@code server}. Start reading at
 * {@link io.nemcon.admin.group.GroupClient}, which sends every request; {@link io.nemcon.admin.group.Listings} has the
 * lists.
 */
@NullMarked
package io.nemcon.admin.group;

import org.jspecify.annotations.NullMarked;

/**
 * Shows the ZooKeeper tree to operators, as far as its access control lists allow.
 *
 * <p>May import: {@code admin.group}, {@code core}, {@code server}. Start reading at {@link
 * io.nemcon.admin.tree.TreeView}.
 */
@NullMarked
package io.nemcon.admin.tree;

import org.jspecify.annotations.NullMarked;

/** The exceptions of {@code commit()} that say more than those of {@code jakarta.transaction}. */
// jakarta.transaction over sessions and branches: each thread's transaction, its synchronizations, its timeout, and the
// steps of its end. To follow a commit, start reading at NemconTransaction. Lifecycle says which thread may end the
// transaction. LocalTerminator calls the synchronizations, and LocalCommitDriver carries out the steps that
// CommitProtocol asks for. May import: core, node.host, client.branch, client.session.
@NullMarked
package io.nemcon.client.jta;

import org.jspecify.annotations.NullMarked;

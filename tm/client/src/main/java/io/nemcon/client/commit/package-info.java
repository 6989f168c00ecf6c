/**
 * The commit and rollback of a transaction that began in this process. {@code LocalTerminator} calls the
 * synchronizations, and {@code LocalCommitDriver} executes the steps of {@code CommitProtocol}. {@code BranchCalls} runs
 * the phases, for joined transactions too. Not API.
 *
 * <p>Start reading at {@code LocalTerminator}.
 */
@NullMarked
package io.nemcon.client.commit;

import org.jspecify.annotations.NullMarked;

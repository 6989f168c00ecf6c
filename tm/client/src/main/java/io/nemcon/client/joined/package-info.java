/**
 * Calls that this process serves in a transaction. {@code ThreadPropagation} has the leader admit each call, and {@code
 * JoinedCommitDriver} executes the steps of {@code JoinProtocol} if another process began the transaction. Not API.
 *
 * <p>Start reading at {@code ThreadPropagation}.
 */
@NullMarked
package io.nemcon.client.joined;

import org.jspecify.annotations.NullMarked;

package io.nemcon.xa.innodb.connection;

import io.nemcon.client.internal.LockWaitSource;
import io.nemcon.client.internal.WaitingBranch;

/**
 * The connection that a branch belongs to, by the server's id. As long as it exists, nobody else can end the branch.
 *
 * @param serverStarted the second in which the server was started, by its own clock: ids are counted anew after that,
 *     so an id alone may be another connection's
 */
public record Owner(long connectionId, long serverStarted) {

    public WaitingBranch.ServerConnection seenBy(LockWaitSource source) {
        return new WaitingBranch.ServerConnection(source, connectionId, serverStarted);
    }
}

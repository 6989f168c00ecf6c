package io.nemcon.server.tree;

/**
 * The session of a ZooKeeper client. It is not a session of the ledger.
 *
 * @param connection see {@link TreeCommand.FromClient#connection}
 */
public record TreeSession(long id, byte[] passwordHash, int timeoutMs, long connection) {}

package io.nemcon.xa.recovery;

import io.nemcon.agent.Position;
import io.nemcon.agent.ResourceUnreachableException;
import io.nemcon.xa.failover.CommitEvidence;

/** Detects that a database has lost commits of applications in local mode, and with them their decisions. */
record DecisionEvidence(ModeRecovery server, RecoveryDialect dialect, CommitEvidence evidence)
        implements Position<ResourceUnreachableException> {

    @Override
    public boolean isNumbered() {
        return false;
    }

    @Override
    public boolean showsLostCommits() {
        return true;
    }

    @Override
    public long take() {
        throw new UnsupportedOperationException("this database has no transaction numbers");
    }

    /** A read-only server may lag, and is asked about no decision. */
    @Override
    public String lostCommit(long timeline, long position) throws ResourceUnreachableException {
        CommitEvidence.Commit commit = new CommitEvidence.Commit(timeline, position, null);
        return server.withConnection(connection -> dialect.isReadOnlyServer(connection)
                        || evidence.limitation(connection).isPresent()
                ? ""
                : evidence.loss(connection, commit).orElse(""));
    }
}

package io.nemcon.xa.failover;

import io.nemcon.agent.Position;
import java.sql.SQLException;

/** Passes every call on to another position. */
public abstract class ForwardingPosition implements Position<SQLException> {

    private final Position<SQLException> delegate;

    protected ForwardingPosition(Position<SQLException> delegate) {
        this.delegate = delegate;
    }

    @Override
    public boolean isNumbered() {
        return delegate.isNumbered();
    }

    @Override
    public boolean showsLostCommits() {
        return delegate.showsLostCommits();
    }

    @Override
    public long run() throws SQLException {
        return delegate.run();
    }

    @Override
    public long take() throws SQLException {
        return delegate.take();
    }

    @Override
    public String database() throws SQLException {
        return delegate.database();
    }

    @Override
    public boolean isLasting() throws SQLException {
        return delegate.isLasting();
    }

    @Override
    public boolean succeeds(String previousIdentity) throws SQLException {
        return delegate.succeeds(previousIdentity);
    }

    @Override
    public boolean isRestoredFrom(String previousIdentity) throws SQLException {
        return delegate.isRestoredFrom(previousIdentity);
    }

    @Override
    public boolean goesOnAsStranger(String reason) {
        return delegate.goesOnAsStranger(reason);
    }

    @Override
    public String lostCommits() throws SQLException {
        return delegate.lostCommits();
    }

    @Override
    public String lostCommit(long timeline, long position) throws SQLException {
        return delegate.lostCommit(timeline, position);
    }

    @Override
    public void reportCommitsTo(Commits listener) {
        delegate.reportCommitsTo(listener);
    }

    @Override
    public void setBackIsKnown() {
        delegate.setBackIsKnown();
    }

    @Override
    public void timelinesTaken() {
        delegate.timelinesTaken();
    }

    @Override
    public boolean wantsPositions() {
        return delegate.wantsPositions();
    }

    @Override
    public void positionsTaken() {
        delegate.positionsTaken();
    }
}

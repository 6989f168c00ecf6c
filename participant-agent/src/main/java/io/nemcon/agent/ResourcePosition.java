package io.nemcon.agent;

/** Reads the identity and transaction number of an agent's database over the agent's own connection. */
record ResourcePosition(RecoverableResource resource) implements Position<ResourceUnreachableException> {

    @Override
    public String lostCommit(long timeline, long position) throws ResourceUnreachableException {
        return resource.lostCommit(timeline, position);
    }

    @Override
    public long run() throws ResourceUnreachableException {
        return resource.run();
    }

    @Override
    public long take() throws ResourceUnreachableException {
        return resource.position();
    }

    @Override
    public String database() throws ResourceUnreachableException {
        return resource.database();
    }

    @Override
    public boolean goesOnAsStranger(String reason) {
        return resource.goesOnAsStranger(reason);
    }

    @Override
    public boolean isRestoredFrom(String previousIdentity) throws ResourceUnreachableException {
        return resource.isRestoredFrom(previousIdentity);
    }

    @Override
    public boolean succeeds(String previousIdentity) throws ResourceUnreachableException {
        return resource.succeeds(previousIdentity);
    }
}

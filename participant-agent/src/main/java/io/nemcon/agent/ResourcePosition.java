package io.nemcon.agent;

/** Identifies the database that an agent looks after, over the agent's own connection. */
record ResourcePosition(RecoverableResource resource) implements Position<ResourceUnreachableException> {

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
    public boolean goesOnAsStranger(String why) {
        return resource.goesOnAsStranger(why);
    }

    @Override
    public boolean isRestoredFrom(String before) throws ResourceUnreachableException {
        return resource.isRestoredFrom(before);
    }

    @Override
    public boolean succeeds(String before) throws ResourceUnreachableException {
        return resource.succeeds(before);
    }
}

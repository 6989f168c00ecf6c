package io.nemcon.spring.boot.resource;

import io.nemcon.agent.RecoverableResource;
import io.nemcon.agent.ResourceUnreachableException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Opens the application's databases and brokers for further agents, beside that of its own client. Thread-safe. */
public final class Recoverables {

    /** Opens a resource for an agent. */
    public interface Opening {
        RecoverableResource open() throws ResourceUnreachableException;
    }

    private final List<Opening> all = new CopyOnWriteArrayList<>();

    private volatile Runnable listener = () -> {};

    /** Adds a resource before the application can use it. May block for some seconds, to recover it first. */
    public void add(Opening opening) {
        all.add(opening);
        listener.run();
    }

    public void onAdded(Runnable action) {
        listener = action;
    }

    public List<Opening> all() {
        return all;
    }
}

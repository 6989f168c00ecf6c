package io.nemcon.spring.boot.resource;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;

/**
 * Closes databases and brokers after the client. The client's bean depends on this one, so Spring closes the client
 * first; transactions under way then still have their connections. Thread-safe.
 */
public final class ClosedLast implements DisposableBean {

    /** The name of its bean. */
    public static final String BEAN = "nemconClosedLast";

    private static final Logger LOG = LoggerFactory.getLogger(ClosedLast.class);

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<Consumer<AutoCloseable>> observers = new ArrayList<>();

    /** Adds a resource to be closed. The last one is closed first. */
    public synchronized <T extends AutoCloseable> T add(T resource) {
        opened.push(resource);
        observers.forEach(observer -> observer.accept(resource));
        return resource;
    }

    /** Calls the observer with each resource, also with those that are added later. */
    public synchronized void onEach(Consumer<AutoCloseable> observer) {
        observers.add(observer);
        opened.forEach(observer);
    }

    @Override
    public synchronized void destroy() {
        while (!opened.isEmpty()) {
            AutoCloseable resource = opened.pop();
            try {
                resource.close();
            } catch (Exception broken) { // the others have to be closed all the same
                LOG.warn("{} failed to close", resource, broken);
            }
        }
    }
}

package io.nemcon.torture.clock;

import io.nemcon.node.host.Host;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Forwards everything to another host. A test's machine overrides what it changes. */
public abstract class ForwardingHost implements Host {

    private final Host machine;

    protected ForwardingHost(Host machine) {
        this.machine = machine;
    }

    @Override
    public long nanoTime() {
        return machine.nanoTime();
    }

    @Override
    public long currentTimeMillis() {
        return machine.currentTimeMillis();
    }

    @Override
    public long randomLong() {
        return machine.randomLong();
    }

    @Override
    public Timer timer(String name) {
        return machine.timer(name);
    }

    @Override
    public Workforce workforce(String name, int threadsMax, int waitingMax) {
        return machine.workforce(name, threadsMax, waitingMax);
    }

    @Override
    public Workforce sharedWorkforce(String name, int threadsMax, int waitingMax) {
        return machine.sharedWorkforce(name, threadsMax, waitingMax);
    }

    @Override
    public Worker start(String name, Runnable body) {
        return machine.start(name, body);
    }

    @Override
    public <T> T await(CompletableFuture<T> future, long nanos)
            throws InterruptedException, ExecutionException, TimeoutException {
        return machine.await(future, nanos);
    }

    @Override
    public void sleep(long nanos) throws InterruptedException {
        machine.sleep(nanos);
    }
}

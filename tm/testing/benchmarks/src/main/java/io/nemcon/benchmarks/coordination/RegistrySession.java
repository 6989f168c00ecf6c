package io.nemcon.benchmarks.coordination;

import java.util.List;
import java.util.function.Consumer;

/** A session with a registry of services, as one process of an application has one. Thread-safe. */
public interface RegistrySession extends AutoCloseable {

    /** Registers an instance for as long as this session lives. Returns once the group has it. */
    void register(BenchInstance instance) throws Exception;

    /** Takes out what this session registered. */
    void deregister(BenchInstance instance) throws Exception;

    /**
     * Tells of each instance of this service that is registered from now on, until the session ends. Returns once
     * nothing more can be missed.
     *
     * @param appeared called by any thread; must not block
     */
    void watch(String service, Consumer<BenchInstance> appeared) throws Exception;

    /**
     * All instances of a service, as the server knows them that this session is connected to: perhaps not the newest.
     */
    List<BenchInstance> read(String service) throws Exception;

    /** Ends the session, and with it what it registered. Idempotent. */
    @Override
    void close() throws Exception;
}

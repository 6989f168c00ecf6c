package io.nemcon.client.registry;

import io.nemcon.client.watch.LastingWatch;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.core.protocol.Topics;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.ReadAnswer;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Shared dependencies of a registry's classes.
 *
 * @param timeout how long a caller waits for the group
 */
record RegistryMeans(Host host, Host.Timer timer, GroupChannel group, Duration timeout) {

    CompletableFuture<ReadAnswer> ask(RegistryQuery query, ReadLevel level) {
        return group.read(query, level);
    }

    LastingWatch watch(Topics topics, LastingWatch.Listener listener) {
        return LastingWatch.begin(host, timer, group, topics, listener);
    }
}

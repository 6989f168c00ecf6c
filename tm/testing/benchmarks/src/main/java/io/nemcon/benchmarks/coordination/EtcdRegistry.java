package io.nemcon.benchmarks.coordination;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import io.etcd.jetcd.watch.WatchEvent;
import io.etcd.jetcd.watch.WatchResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Keys under a lease, read with the serializable option: the member that is asked answers from what it has. */
final class EtcdRegistry implements RegistrySession {

    private static final String ROOT = "services/";

    private final EtcdSession session;

    EtcdRegistry(String endpoints, Duration ttl) throws Exception {
        this.session = EtcdSession.open(endpoints, ttl);
    }

    @Override
    public void register(BenchInstance instance) throws Exception {
        session.client()
                .getKVClient()
                .put(
                        key(instance),
                        ByteSequence.EMPTY,
                        PutOption.builder().withLeaseId(session.lease()).build())
                .get();
    }

    @Override
    public void deregister(BenchInstance instance) throws Exception {
        session.client().getKVClient().delete(key(instance)).get();
    }

    private static ByteSequence key(BenchInstance instance) {
        return EtcdSession.bytes(prefix(instance.service()) + instance.text());
    }

    private static String prefix(String service) {
        return ROOT + service + "/";
    }

    @Override
    public void watch(String service, Consumer<BenchInstance> appeared) throws Exception {
        CompletableFuture<Void> inPlace = new CompletableFuture<>();
        session.client()
                .getWatchClient()
                .watch(
                        EtcdSession.bytes(prefix(service)),
                        WatchOption.builder()
                                .isPrefix(true)
                                .withNoDelete(true)
                                .withCreateNotify(true)
                                .build(),
                        Watch.listener(
                                response -> {
                                    inPlace.complete(null);
                                    tell(response, service, appeared);
                                },
                                inPlace::completeExceptionally));
        inPlace.get();
    }

    private static void tell(WatchResponse response, String service, Consumer<BenchInstance> appeared) {
        for (WatchEvent event : response.getEvents()) {
            appeared.accept(instance(service, event.getKeyValue()));
        }
    }

    private static BenchInstance instance(String service, KeyValue found) {
        String key = found.getKey().toString(StandardCharsets.UTF_8);
        return BenchInstance.parse(service, key.substring(prefix(service).length()));
    }

    @Override
    public List<BenchInstance> read(String service) throws Exception {
        return session
                .client()
                .getKVClient()
                .get(
                        EtcdSession.bytes(prefix(service)),
                        GetOption.builder()
                                .isPrefix(true)
                                .withSerializable(true)
                                .build())
                .get()
                .getKvs()
                .stream()
                .map(found -> instance(service, found))
                .toList();
    }

    @Override
    public void close() throws Exception {
        session.close();
    }
}

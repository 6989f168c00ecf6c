package io.nemcon.client.registry;

import io.nemcon.client.session.Sessions;
import io.nemcon.client.watch.LastingWatch;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.RegistryAnswer;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.core.protocol.Topics;
import io.nemcon.core.text.Durations;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.ReadAnswer;
import io.nemcon.node.ReadLevel;
import io.nemcon.node.host.Host;
import io.nemcon.node.host.NeededTimer;
import io.nemcon.node.watch.Watch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/** The {@link Registry} of one client. Thread-safe. */
public final class GroupRegistry implements Registry, AutoCloseable {

    /** Threads that call listeners. A listener may block one; others wait then. */
    private static final int LISTENER_THREADS_MAX = 16;

    /**
     * Limit of listeners that wait for a thread, over all clients of this process. Each waits once at most, however
     * much it is to be told.
     */
    private static final int LISTENERS_WAITING_MAX = 1_000_000;

    private static final int LISTENERS_MAX = 1_000;

    /** Limit of services that {@link #choose} watches. */
    private static final int DIRECTORIES_MAX = 500;

    /** Interval at which this process's instances are checked: TTLs to be renewed, and messages to be repeated. */
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final RegistryMeans means;
    private final Sessions sessions;
    private final Host.Workforce listenerThreads;

    /** Numbers the words about instances; each is higher than all before. */
    private final AtomicLong numbers = new AtomicLong();

    private final KnownInstances known = new KnownInstances();
    private final Map<Long, OwnInstance> own = new ConcurrentHashMap<>();
    private final AtomicLong ownCount = new AtomicLong();
    private final PlaceCheck places;
    private final NeededTimer looking;
    private final Map<String, ServiceDirectory> directories = new ConcurrentHashMap<>();
    private final Map<Long, LastingWatch> watches = new ConcurrentHashMap<>();
    private final AtomicLong watchCount = new AtomicLong();

    /** @param timeout how long a caller waits for the group */
    public GroupRegistry(Host host, String name, GroupChannel group, Sessions sessions, Duration timeout) {
        this.means = new RegistryMeans(host, host.timer("nemcon-registry-" + name), group, timeout);
        this.sessions = sessions;
        this.places = new PlaceCheck(means, own.values());
        this.looking = new NeededTimer(means.timer(), LOOK_NS, () -> !own.isEmpty(), this::tick);
        this.listenerThreads = host.sharedWorkforce("nemcon-listener", LISTENER_THREADS_MAX, LISTENERS_WAITING_MAX);
        sessions.notifications().tellReplaced(this::lookAtOwn);
    }

    @Override
    public OwnInstance register(Registration registration) {
        OwnInstance instance = new OwnInstance(means, sessions, numbers, registration.instance());
        instance.awaitRegistered(means.timeout());
        for (OwnInstance before : own.values()) {
            if (before.key().equals(instance.key())) {
                before.replacedHere();
            }
        }
        own.put(ownCount.incrementAndGet(), instance);
        looking.wake();
        return instance;
    }

    private void tick() {
        lookAtOwn();
        places.look();
    }

    private void lookAtOwn() {
        own.values().removeIf(OwnInstance::isOver);
        own.values().forEach(OwnInstance::go);
    }

    @Override
    public List<RegisteredInstance> instances(String service, ReadLevel level) {
        ServiceName name = new ServiceName(service);
        RegistryAnswer.Instances before = known.of(name);
        if (!(ask(KnownInstances.question(name, before), level) instanceof RegistryAnswer.Instances first)) {
            return Objects.requireNonNull(before).instances();
        }
        known.learn(name, first);
        if (!first.more()) {
            return first.instances();
        }
        List<RegisteredInstance> all = new ArrayList<>(first.instances());
        RegistryAnswer.Instances page;
        do {
            String after = all.get(all.size() - 1).key().id();
            RegistryQuery next = new RegistryQuery.Instances(name, after, RegistryQuery.Instances.ROWS_MAX);
            page = (RegistryAnswer.Instances) ask(next, level);
            all.addAll(page.instances());
        } while (page.more());
        return List.copyOf(all);
    }

    @Override
    public List<String> services(ReadLevel level) {
        List<String> names = new ArrayList<>();
        RegistryAnswer.Services page;
        do {
            String after = names.isEmpty() ? "" : names.get(names.size() - 1);
            page = (RegistryAnswer.Services) ask(new RegistryQuery.Services("", after, Query.PAGE_ROWS_MAX), level);
            page.services().forEach(service -> names.add(service.service().value()));
        } while (page.more());
        return List.copyOf(names);
    }

    private RegistryAnswer ask(RegistryQuery query, ReadLevel level) {
        CompletableFuture<ReadAnswer> asked = means.ask(query, level);
        try {
            ReadAnswer read = means.host().await(asked, means.timeout().toNanos());
            return (RegistryAnswer) read.answer();
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof GroupException known) {
                throw known;
            }
            throw new GroupException(
                    GroupException.Knowledge.NOT_DONE, "the service registry can't be read: " + failed);
        } catch (TimeoutException late) {
            throw new GroupException(
                    GroupException.Knowledge.NOT_DONE,
                    "the service registry gave no answer within "
                            + Durations.exact(means.timeout().toMillis()),
                    late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new GroupException(
                    GroupException.Knowledge.NOT_DONE, "interrupted while reading the service registry");
        }
    }

    @Override
    public Watch watch(String service, ServiceListener listener) {
        return watch(Topics.service(new ServiceName(service)), listener);
    }

    @Override
    public Watch watchAll(String prefix, ServiceListener listener) {
        return watch(Topics.services(prefix), listener);
    }

    private Watch watch(Topics topics, ServiceListener listener) {
        if (watches.size() >= LISTENERS_MAX) {
            throw new IllegalStateException("limit listenersMax of " + LISTENERS_MAX
                    + " reached: close a watch of the service registry before you add another");
        }
        CompletableFuture<LastingWatch> begun = new CompletableFuture<>();
        ListenerCalls calls =
                new ListenerCalls(listenerThreads, listener, () -> begun.thenAccept(LastingWatch::beginAnew));
        LastingWatch watch = means.watch(topics, event -> calls.told(event.fresh(), event.changes()));
        begun.complete(watch);
        Long number = watchCount.incrementAndGet();
        watches.put(number, watch);
        return () -> {
            watches.remove(number);
            calls.close();
            watch.close();
        };
    }

    @Override
    public RegisteredInstance choose(String service) {
        ServiceDirectory known = directories.get(service);
        if (known == null) {
            if (directories.size() >= DIRECTORIES_MAX) {
                throw new IllegalStateException(
                        "limit directoriesMax of " + DIRECTORIES_MAX + " reached: choose() can't cache more services;"
                                + " use Registry.directory() for further ones");
            }
            known = directories.computeIfAbsent(service, name -> directory(name, ""));
        }
        return known.choose();
    }

    @Override
    public ServiceDirectory directory(String service, String zone) {
        return new ServiceDirectory(means, new ServiceName(service), zone);
    }

    /** Ends all watches. Instances that live as long as the session end with it. */
    @Override
    public void close() {
        directories.values().forEach(ServiceDirectory::close);
        watches.values().forEach(LastingWatch::close);
        means.timer().close();
        listenerThreads.close();
    }
}

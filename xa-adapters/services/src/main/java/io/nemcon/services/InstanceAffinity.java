package io.nemcon.services;

import io.nemcon.client.context.Participant;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.internal.ServiceCallGuard;
import io.nemcon.core.id.SessionId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a load balancer where one call of a transaction has to go. The first call to a service may go to any instance.
 * Later ones go to the same, because only that instance sees what the transaction has written there. Thread-safe.
 *
 * <p>A load balancer takes the {@link #preferred} instance if there is one, or else one that the call does not {@link
 * #avoids avoid}, and passes it to {@link #pin}. If another process has called the service before, this one may not
 * know the address of that instance. The wrong ones then refuse the call before any work, and it is sent again.
 *
 * <p>Each kind of load balancer gives its names of services a prefix of its own, so that it gets only its own handles.
 */
public final class InstanceAffinity {

    /** Instances that one call tries. */
    private static final int ATTEMPTS_MAX = 64;

    /**
     * An instance of a service.
     *
     * @param handle the load balancer's own object for it
     */
    public record Instance(String address, Object handle) {}

    private record Choice(String service, Instance instance) {}

    private final ServiceCall call;
    private final KnownSessions known;

    /** The instance of each service, shared by all calls of the transaction in this process. */
    private final Map<String, Instance> pinned;

    private final Set<String> avoided = ConcurrentHashMap.newKeySet();
    private volatile @Nullable Choice chosen;

    InstanceAffinity(ServiceCall call, KnownSessions known, Map<String, Instance> pinned) {
        this.call = call;
        this.known = known;
        this.pinned = pinned;
    }

    /** Returns the instance that takes part in the transaction; null if none is known to. */
    public @Nullable Instance preferred(String service) {
        return Stream.concat(
                        Stream.ofNullable(pinned.get(service)),
                        call.participants().stream().map(one -> known.instanceOf(one.session(), service)))
                .filter(instance -> instance != null && !avoids(instance.address()))
                .findFirst()
                .orElse(null);
    }

    /** Whether the instance at this address has refused the call, or could not be reached. */
    public boolean avoids(String address) {
        return avoided.contains(address);
    }

    /** Notes the load balancer's choice. Returns where the call has to go: a concurrent call may have chosen first. */
    public Instance pin(String service, Instance candidate) {
        Instance instance = pinned.merge(service, candidate, (first, next) -> avoids(first.address()) ? next : first);
        chosen = new Choice(service, instance);
        return instance;
    }

    /** Gives up an instance that the call can't be sent to. Returns false if it was given up before. */
    public boolean avoid(String service, Instance instance) {
        pinned.remove(service, instance);
        return avoided.add(instance.address());
    }

    /**
     * Whether the call should be sent again, with the same headers, because the chosen instance has refused it.
     *
     * @param receiptHeader the reply's header {@value Receipt#HEADER}, or null
     */
    public boolean triesAnotherAfter(@Nullable String receiptHeader) {
        Receipt receipt = Receipt.parse(receiptHeader, call.numbered());
        return receipt != null && receipt.asksForAnotherInstance() && triesAnother();
    }

    /** Whether the call should be sent again, because no connection to the chosen instance could be made. */
    public boolean triesAnotherAfterFailure(Throwable failure) {
        return ServiceCallGuard.isFailureToConnect(failure) && triesAnother();
    }

    private boolean triesAnother() {
        Choice last = chosen;
        chosen = null;
        return last != null && avoid(last.service(), last.instance()) && avoided.size() < ATTEMPTS_MAX;
    }

    /** Remembers which session is at the chosen address, for transactions in which another process reaches it first. */
    void received(@Nullable String receiptHeader) {
        Choice last = chosen;
        Receipt receipt = last == null ? null : Receipt.parse(receiptHeader, call.numbered());
        if (last != null && receipt != null && !receipt.participants().isEmpty()) {
            Participant service = receipt.participants().get(0);
            known.add(service.session(), last.service(), last.instance());
        }
    }

    /** The instances at which sessions have answered, as far as they were used recently. Thread-safe. */
    static final class KnownSessions {

        private static final int KNOWN_MAX = 10_000;

        private record Key(SessionId session, String service) {}

        private final Map<Key, Instance> instances = new LinkedHashMap<>(16, 0.75f, true);

        synchronized void add(SessionId session, String service, Instance instance) {
            instances.put(new Key(session, service), instance);
            if (instances.size() > KNOWN_MAX) {
                instances.remove(instances.keySet().iterator().next());
            }
        }

        synchronized @Nullable Instance instanceOf(SessionId session, String service) {
            return instances.get(new Key(session, service));
        }
    }
}

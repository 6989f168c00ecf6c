package io.nemcon.services.grpc;

import io.grpc.CallOptions;
import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.Status;
import io.nemcon.services.InstanceAffinity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Round robin with {@link InstanceAffinity}. gRPC calls it on one thread at a time, and its pickers on any. */
final class AffinityLoadBalancer extends LoadBalancer {

    static final CallOptions.Key<@Nullable InstanceAffinity> AFFINITY = CallOptions.Key.create("nemcon-affinity");

    /** How long an address that the name resolver has dropped stays connected for the transactions that use it. */
    private static final long RETIRED_KEPT_SECONDS = 60;

    /** @param listing differs each time that the resolver has dropped the address; 0 while it lists it */
    private record Backend(String address, Subchannel subchannel, ConnectivityStateInfo state, long listing) {

        boolean is(ConnectivityState wanted) {
            return state.getState() == wanted;
        }
    }

    private final Helper helper;
    private final Map<String, Backend> backends = new LinkedHashMap<>();
    private final AtomicInteger turns = new AtomicInteger();
    private long resolutions;

    AffinityLoadBalancer(Helper helper) {
        this.helper = helper;
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        if (resolved.getAddresses().isEmpty()) {
            Status none = Status.UNAVAILABLE.withDescription("the name resolver has returned no address");
            handleNameResolutionError(none);
            return none;
        }
        Map<String, EquivalentAddressGroup> listed = new LinkedHashMap<>();
        resolved.getAddresses().forEach(group -> listed.put(group.getAddresses().toString(), group));
        listed.forEach((address, group) -> backends.computeIfAbsent(address, first -> connect(address, group)));
        resolutions++;
        backends.replaceAll((address, backend) -> listed.containsKey(address)
                ? new Backend(address, backend.subchannel(), backend.state(), 0)
                : retire(backend));
        publish();
        return Status.OK;
    }

    private Backend connect(String address, EquivalentAddressGroup group) {
        Subchannel subchannel = helper.createSubchannel(
                CreateSubchannelArgs.newBuilder().setAddresses(group).build());
        subchannel.start(state -> onState(address, subchannel, state));
        subchannel.requestConnection();
        return new Backend(address, subchannel, ConnectivityStateInfo.forNonError(ConnectivityState.CONNECTING), 0);
    }

    private Backend retire(Backend backend) {
        if (backend.listing() != 0) {
            return backend;
        }
        Backend retired = new Backend(backend.address(), backend.subchannel(), backend.state(), resolutions);
        helper.getSynchronizationContext()
                .schedule(
                        () -> remove(retired),
                        RETIRED_KEPT_SECONDS,
                        TimeUnit.SECONDS,
                        helper.getScheduledExecutorService());
        return retired;
    }

    private void remove(Backend retired) {
        Backend now = backends.get(retired.address());
        if (now != null && now.listing() == retired.listing()) {
            backends.remove(now.address());
            publish();
            now.subchannel().shutdown();
        }
    }

    /** A backend that has failed counts as failed until it is ready, so that calls do not wait for each new attempt. */
    private void onState(String address, Subchannel subchannel, ConnectivityStateInfo state) {
        Backend backend = backends.get(address);
        if (backend == null
                || !backend.subchannel().equals(subchannel)
                || state.getState() == ConnectivityState.SHUTDOWN) {
            return;
        }
        if (state.getState() == ConnectivityState.IDLE || state.getState() == ConnectivityState.TRANSIENT_FAILURE) {
            helper.refreshNameResolution();
            subchannel.requestConnection();
        }
        if (!backend.is(ConnectivityState.TRANSIENT_FAILURE) || state.getState() == ConnectivityState.READY) {
            backends.put(address, new Backend(address, subchannel, state, backend.listing()));
            publish();
        }
    }

    private void publish() {
        List<Backend> listed = backends.values().stream()
                .filter(backend -> backend.listing() == 0)
                .toList();
        List<Backend> ready = listed.stream()
                .filter(backend -> backend.is(ConnectivityState.READY))
                .toList();
        if (!ready.isEmpty()) {
            helper.updateBalancingState(
                    ConnectivityState.READY,
                    new Picker("grpc:" + helper.getAuthority(), Map.copyOf(backends), ready, turns));
        } else if (listed.stream().allMatch(backend -> backend.is(ConnectivityState.TRANSIENT_FAILURE))) {
            fail(listed.get(0).state().getStatus());
        } else {
            helper.updateBalancingState(ConnectivityState.CONNECTING, new FixedResultPicker(PickResult.withNoResult()));
        }
    }

    @Override
    public void handleNameResolutionError(Status error) {
        if (backends.values().stream().noneMatch(backend -> backend.is(ConnectivityState.READY))) {
            fail(error);
        }
    }

    private void fail(Status error) {
        helper.updateBalancingState(
                ConnectivityState.TRANSIENT_FAILURE, new FixedResultPicker(PickResult.withError(error)));
    }

    @Override
    public void shutdown() {
        backends.values().forEach(backend -> backend.subchannel().shutdown());
        backends.clear();
    }

    private static final class Picker extends SubchannelPicker {
        private final String service;
        private final Map<String, Backend> all;
        private final List<Backend> ready;
        private final AtomicInteger turns;

        Picker(String service, Map<String, Backend> all, List<Backend> ready, AtomicInteger turns) {
            this.service = service;
            this.all = all;
            this.ready = ready;
            this.turns = turns;
        }

        @Override
        public PickResult pickSubchannel(PickSubchannelArgs call) {
            InstanceAffinity affinity = call.getCallOptions().getOption(AFFINITY);
            if (affinity == null) {
                return PickResult.withSubchannel(next(ready).subchannel());
            }
            while (true) {
                InstanceAffinity.Instance wanted = affinity.preferred(service);
                if (wanted == null) {
                    List<Backend> untried = ready.stream()
                            .filter(one -> !affinity.avoids(one.address()))
                            .toList();
                    if (untried.isEmpty() && isAnyConnecting(affinity)) {
                        return PickResult.withNoResult();
                    }
                    Backend next = next(untried.isEmpty() ? ready : untried);
                    wanted = new InstanceAffinity.Instance(next.address(), next.address());
                }
                InstanceAffinity.Instance pinned = affinity.pin(service, wanted);
                Backend backend = all.get(pinned.address());
                if (backend != null && !backend.is(ConnectivityState.TRANSIENT_FAILURE)) {
                    return backend.is(ConnectivityState.READY)
                            ? PickResult.withSubchannel(backend.subchannel())
                            : PickResult.withNoResult();
                }
                affinity.avoid(service, pinned);
            }
        }

        private boolean isAnyConnecting(InstanceAffinity affinity) {
            return all.values().stream()
                    .anyMatch(one -> !affinity.avoids(one.address())
                            && one.listing() == 0
                            && !one.is(ConnectivityState.TRANSIENT_FAILURE));
        }

        private Backend next(List<Backend> candidates) {
            return candidates.get(Math.floorMod(turns.getAndIncrement(), candidates.size()));
        }
    }
}

package io.nemcon.services.dubbo;

import io.nemcon.services.InstanceAffinity;
import java.util.List;
import java.util.Objects;
import org.apache.dubbo.common.URL;
import org.apache.dubbo.common.extension.Activate;
import org.apache.dubbo.rpc.Invocation;
import org.apache.dubbo.rpc.Invoker;
import org.apache.dubbo.rpc.cluster.Router;
import org.apache.dubbo.rpc.cluster.RouterFactory;
import org.apache.dubbo.rpc.cluster.router.RouterResult;

/**
 * Sends all calls of a transaction to the same provider, even if that has begun to shut down, so that Dubbo no longer
 * chooses it for others. Dubbo creates it.
 */
@Activate
public final class AffinityRouting implements RouterFactory {

    static void attach(Invocation invocation, InstanceAffinity affinity) {
        invocation.put(InstanceAffinity.class, affinity);
    }

    /** Notes the provider to which Dubbo has just sent the call. */
    static void pinInvoked(Invocation invocation) {
        List<Invoker<?>> invoked = invocation.getInvokedInvokers();
        if (invocation.get(InstanceAffinity.class) instanceof InstanceAffinity affinity && !invoked.isEmpty()) {
            Invoker<?> last = invoked.get(invoked.size() - 1);
            affinity.pin(serviceOf(invocation), new InstanceAffinity.Instance(addressOf(last), last));
        }
    }

    /** Returns the providers among which the load balancer may choose. */
    @SuppressWarnings("unchecked") // The pinned provider has served the same interface.
    static <T> List<Invoker<T>> candidates(List<Invoker<T>> providers, Invocation invocation) {
        if (!(invocation.get(InstanceAffinity.class) instanceof InstanceAffinity affinity)) {
            return providers;
        }
        InstanceAffinity.Instance preferred = affinity.preferred(serviceOf(invocation));
        if (preferred != null) {
            return List.of(providers.stream()
                    .filter(provider -> addressOf(provider).equals(preferred.address()))
                    .findFirst()
                    .orElse((Invoker<T>) preferred.handle()));
        }
        List<Invoker<T>> untried = providers.stream()
                .filter(provider -> !affinity.avoids(addressOf(provider)))
                .toList();
        return untried.isEmpty() ? providers : untried;
    }

    private static String serviceOf(Invocation invocation) {
        return "dubbo:"
                + Objects.requireNonNullElse(invocation.getTargetServiceUniqueName(), invocation.getServiceName());
    }

    private static String addressOf(Invoker<?> provider) {
        return provider.getUrl().getAddress();
    }

    @Override
    public Router getRouter(URL url) {
        return new LastRouter(url);
    }

    private record LastRouter(URL url) implements Router {

        @Override
        public <T> RouterResult<Invoker<T>> route(
                List<Invoker<T>> providers, URL consumer, Invocation invocation, boolean explains) {
            return new RouterResult<>(candidates(providers, invocation));
        }

        @Override
        public URL getUrl() {
            return url;
        }

        @Override
        public boolean isRuntime() {
            return true;
        }

        @Override
        public boolean isForce() {
            return false;
        }

        @Override
        public int getPriority() {
            return DEFAULT_PRIORITY;
        }
    }
}

package io.nemcon.services.grpc;

import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;

/**
 * Provides gRPC's load-balancing policy {@value #POLICY}: round robin, except that all calls of a transaction go to the
 * same instance. gRPC finds it on the class path.
 */
public final class AffinityLoadBalancerProvider extends LoadBalancerProvider {

    /** The name for {@code ManagedChannelBuilder.defaultLoadBalancingPolicy}. */
    public static final String POLICY = "nemcon";

    private static final int DEFAULT_PRIORITY = 5;

    @Override
    public boolean isAvailable() {
        return true;
    }

    @Override
    public int getPriority() {
        return DEFAULT_PRIORITY;
    }

    @Override
    public String getPolicyName() {
        return POLICY;
    }

    @Override
    public LoadBalancer newLoadBalancer(LoadBalancer.Helper helper) {
        return new AffinityLoadBalancer(helper);
    }
}

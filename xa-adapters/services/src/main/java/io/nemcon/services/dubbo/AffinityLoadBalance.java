package io.nemcon.services.dubbo;

import java.util.List;
import org.apache.dubbo.common.URL;
import org.apache.dubbo.rpc.Invocation;
import org.apache.dubbo.rpc.Invoker;
import org.apache.dubbo.rpc.cluster.LoadBalance;

/**
 * Applies {@link AffinityRouting} to references that list their providers' addresses, for which Dubbo uses no routers.
 * Dubbo wraps each of its load balancers in one.
 */
public final class AffinityLoadBalance implements LoadBalance {

    private final LoadBalance balancer;

    public AffinityLoadBalance(LoadBalance balancer) {
        this.balancer = balancer;
    }

    @Override
    public <T> Invoker<T> select(List<Invoker<T>> providers, URL url, Invocation invocation) {
        return balancer.select(AffinityRouting.candidates(providers, invocation), url, invocation);
    }
}

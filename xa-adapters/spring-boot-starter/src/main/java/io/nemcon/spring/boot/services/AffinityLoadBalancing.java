package io.nemcon.spring.boot.services;

import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Receipt;
import io.nemcon.services.CalledServices;
import io.nemcon.services.InstanceAffinity;
import io.nemcon.spring.support.EarlyPostProcessor;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultResponse;
import org.springframework.cloud.client.loadbalancer.HttpRequestLoadBalancerRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.LoadBalancerRequest;
import org.springframework.cloud.client.loadbalancer.Request;
import org.springframework.cloud.client.loadbalancer.RequestDataContext;
import org.springframework.cloud.client.loadbalancer.Response;
import org.springframework.cloud.client.loadbalancer.reactive.ReactiveLoadBalancer;
import org.springframework.http.client.ClientHttpResponse;
import reactor.core.publisher.Mono;

/**
 * Gives Spring Cloud's load balancers {@link InstanceAffinity}. Their factory is proxied, so the application's own
 * balancers and instance suppliers stay as they are, and choose the instance for a transaction's first call.
 * Thread-safe.
 */
record AffinityLoadBalancing(Supplier<CalledServices> called) implements EarlyPostProcessor {

    /** How often a load balancer is asked for an instance that the call has not tried yet. */
    private static final int CHOICES_MAX = 256;

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof ReactiveLoadBalancer.Factory) {
            return proxy(bean, this::withAffinity);
        }
        return bean instanceof LoadBalancerClient client
                ? proxy(bean, call -> sendToRightInstance(client, call))
                : bean;
    }

    private static Object proxy(Object bean, MethodInterceptor advice) {
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(
                !Modifier.isFinal(AopProxyUtils.ultimateTargetClass(bean).getModifiers()));
        proxy.addAdvice(advice);
        return proxy.getProxy(bean.getClass().getClassLoader());
    }

    @SuppressWarnings("unchecked") // Spring Cloud's factories are for service instances.
    private @Nullable Object withAffinity(MethodInvocation call) throws Throwable {
        Object result = call.proceed();
        boolean forCalls = call.getMethod().getName().equals("getInstance") && call.getArguments().length == 1;
        return forCalls
                        && result instanceof ReactiveLoadBalancer<?> balancer
                        && call.getArguments()[0] instanceof String service
                ? new Balancer(this, "spring-cloud:" + service, (ReactiveLoadBalancer<ServiceInstance>) balancer)
                : result;
    }

    /**
     * Sends a request of RestTemplate or RestClient again. Their interceptors can't do that, because a second execution
     * skips the load balancer.
     */
    private @Nullable Object sendToRightInstance(LoadBalancerClient client, MethodInvocation call) throws Throwable {
        Object[] arguments = call.getArguments();
        if (!call.getMethod().getName().equals("execute")
                || !(arguments[arguments.length - 1] instanceof LoadBalancerRequest<?> request)) {
            return call.proceed();
        }
        InstanceAffinity affinity = affinityOf(request);
        if (affinity == null) {
            return call.proceed();
        }
        String service = String.valueOf(arguments[0]);
        for (boolean first = true; ; first = false) {
            try {
                Object result = first ? call.proceed() : sendAgain(client, service, request);
                if (!(result instanceof ClientHttpResponse response)
                        || !affinity.triesAnotherAfter(response.getHeaders().getFirst(Receipt.HEADER))) {
                    return result;
                }
                response.close();
            } catch (IOException failed) {
                if (!affinity.triesAnotherAfterFailure(failed)) {
                    throw failed;
                }
            }
        }
    }

    private static @Nullable Object sendAgain(LoadBalancerClient client, String service, LoadBalancerRequest<?> request)
            throws IOException {
        return request instanceof Request<?> withContext
                ? client.execute(service, client.choose(service, withContext), request)
                : client.execute(service, request);
    }

    private @Nullable InstanceAffinity affinityOf(@Nullable Object request) {
        String number = null;
        if (request instanceof HttpRequestLoadBalancerRequest<?> blocking && blocking.getHttpRequest() != null) {
            number = blocking.getHttpRequest().getHeaders().getFirst(NumberedCall.HEADER);
        } else if (request instanceof Request<?> any
                && any.getContext() instanceof RequestDataContext context
                && context.getClientRequest() != null
                && context.getClientRequest().getHeaders() != null) {
            number = context.getClientRequest().getHeaders().getFirst(NumberedCall.HEADER);
        }
        return number == null ? null : called.get().affinityOf(number);
    }

    private record Balancer(AffinityLoadBalancing calls, String service, ReactiveLoadBalancer<ServiceInstance> balancer)
            implements ReactiveLoadBalancer<ServiceInstance> {

        @Override
        @SuppressWarnings("rawtypes") // as in Spring Cloud's interface
        public Publisher<Response<ServiceInstance>> choose(Request request) {
            InstanceAffinity affinity = calls.affinityOf(request);
            if (affinity == null) {
                return balancer.choose(request);
            }
            return Mono.defer(() -> {
                InstanceAffinity.Instance preferred = affinity.preferred(service);
                return preferred == null ? chooseUntried(request, affinity) : Mono.just(pin(preferred, affinity));
            });
        }

        private Mono<Response<ServiceInstance>> chooseUntried(Request<?> request, InstanceAffinity affinity) {
            return Mono.defer(() -> Mono.from(balancer.choose(request)))
                    .repeat(CHOICES_MAX)
                    .takeUntil(choice -> !choice.hasServer()
                            || !affinity.avoids(instanceOf(choice).address()))
                    .last()
                    .map(choice -> choice.hasServer() ? pin(instanceOf(choice), affinity) : choice);
        }

        private Response<ServiceInstance> pin(InstanceAffinity.Instance instance, InstanceAffinity affinity) {
            return new DefaultResponse(
                    (ServiceInstance) affinity.pin(service, instance).handle());
        }

        private static InstanceAffinity.Instance instanceOf(Response<ServiceInstance> choice) {
            ServiceInstance server = choice.getServer();
            return new InstanceAffinity.Instance(server.getHost() + ":" + server.getPort(), server);
        }
    }
}

package io.nemcon.likelocal;

import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.stub.ClientCalls;
import io.nemcon.calls.DubboOnLoopback;
import io.nemcon.services.CalledServices;
import io.nemcon.services.JoinedCalls;
import io.nemcon.services.spring.PropagatingRequests;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.dubbo.config.ApplicationConfig;
import org.apache.dubbo.config.ProtocolConfig;
import org.apache.dubbo.config.ReferenceConfig;
import org.apache.dubbo.config.RegistryConfig;
import org.apache.dubbo.config.ServiceConfig;
import org.apache.dubbo.rpc.model.ApplicationModel;
import org.apache.dubbo.rpc.model.FrameworkModel;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.cloud.openfeign.FeignClientBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** One application's clients for each {@link Transport}, and its servers for gRPC and Dubbo. Thread-safe. */
final class Clients implements DisposableBean {

    interface FeignRemote {
        @PostMapping("/{call}")
        String call(@PathVariable("call") String call);
    }

    private final ApplicationContext context;
    private final Map<String, Remote> remotes = new ConcurrentHashMap<>();
    private final List<Runnable> endings = new CopyOnWriteArrayList<>();
    private @Nullable ApplicationModel dubbo;

    Clients(ApplicationContext context) {
        this.context = context;
    }

    String send(String service, Call call) {
        String name = service + call.instances();
        return remotes.computeIfAbsent(call.transport() + name, first -> connect(service, name, call))
                .call(call.toText());
    }

    private Remote connect(String service, String name, Call example) {
        Addresses addresses = context.getBean(Addresses.class);
        List<Addresses.Ports> instances = addresses.of(service, example.instances());
        String url = "http://" + name + "/";
        return switch (example.transport()) {
            case FEIGN ->
                new FeignClientBuilder(context).forType(FeignRemote.class, name).build()::call;
            case REST_TEMPLATE ->
                call -> context.getBean(RestTemplate.class).postForObject(url + call, "", String.class);
            case REST_CLIENT ->
                over(
                        context.getBean("balancedRestClient", RestClient.Builder.class)
                                .build(),
                        url);
            case WEB_CLIENT -> {
                WebClient client = context.getBean(WebClient.Builder.class).build();
                yield call -> client.post()
                        .uri(url + call)
                        .retrieve()
                        .bodyToMono(String.class)
                        .block();
            }
            case NGINX -> direct(addresses.proxies().get(service));
            case GRPC -> {
                ManagedChannel channel = Grpc.connect(name, instances, context.getBean(CalledServices.class));
                endings.add(channel::shutdownNow);
                yield call -> ClientCalls.blockingUnaryCall(channel, Grpc.CALL, CallOptions.DEFAULT, call);
            }
            case DUBBO -> refer("dubbo", name, instances.stream().map(Addresses.Ports::dubbo));
            case TRIPLE -> refer("tri", name, instances.stream().map(Addresses.Ports::triple));
            case LOCAL -> throw new IllegalArgumentException("a local call needs no client");
        };
    }

    /** Returns a client for one port, without a load balancer. */
    Remote direct(int port) {
        return over(
                RestClient.builder()
                        .requestFactory(new JdkClientHttpRequestFactory())
                        .requestInterceptor(new PropagatingRequests(context.getBean(CalledServices.class)))
                        .build(),
                "http://127.0.0.1:" + port + "/");
    }

    private static Remote over(RestClient client, String url) {
        return call -> client.post().uri(url + call).retrieve().body(String.class);
    }

    /** Starts the servers for gRPC and Dubbo. Each application has a Dubbo of its own. */
    void listen(Addresses.Ports ports) throws IOException {
        Remote service = context.getBean(Shop.Endpoint.class);
        Server server = Grpc.serve(service, context.getBean(JoinedCalls.class), ports.grpc());
        endings.add(server::shutdownNow);
        if (!DubboOnLoopback.isPossible()) {
            return;
        }
        FrameworkModel framework = new FrameworkModel();
        endings.add(framework::destroy);
        dubbo = framework.newApplication();
        dubbo.getBeanFactory().registerBean(context.getBean(JoinedCalls.class));
        dubbo.getBeanFactory().registerBean(context.getBean(CalledServices.class));
        ApplicationConfig application = new ApplicationConfig(dubbo, context.getId());
        application.setShutwait("0");
        dubbo.getApplicationConfigManager().setApplication(application);
        ServiceConfig<Remote> exported = new ServiceConfig<>(dubbo.getDefaultModule());
        exported.setRegistry(new RegistryConfig(dubbo, RegistryConfig.NO_AVAILABLE));
        ProtocolConfig own = protocol("dubbo", ports.dubbo());
        exported.setProtocols(
                Transport.TRIPLE.existsWithThisSpring() ? List.of(own, protocol("tri", ports.triple())) : List.of(own));
        exported.setScope("remote");
        exported.setInterface(Remote.class);
        exported.setVersion(context.getId());
        exported.setRef(service);
        exported.export();
    }

    private ProtocolConfig protocol(String name, int port) {
        ProtocolConfig protocol = new ProtocolConfig(dubbo, name, port);
        protocol.setId(name);
        protocol.setHost(DubboOnLoopback.HOST);
        return protocol;
    }

    private Remote refer(String protocol, String name, Stream<Integer> ports) {
        ReferenceConfig<Remote> reference = new ReferenceConfig<>(dubbo.newModule());
        reference.setInterface(Remote.class);
        reference.setVersion(name.substring(0, name.length() - 1));
        reference.setScope("remote");
        reference.setLoadbalance("roundrobin");
        reference.setTimeout(60_000);
        reference.setUrl(ports.map(port -> protocol + "://[" + DubboOnLoopback.HOST + "]:" + port)
                .collect(Collectors.joining(";")));
        return reference.get();
    }

    @Override
    public void destroy() {
        endings.forEach(Runnable::run);
    }
}

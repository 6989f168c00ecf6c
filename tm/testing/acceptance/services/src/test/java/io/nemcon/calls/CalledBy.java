package io.nemcon.calls;

import feign.Feign;
import feign.Param;
import feign.RequestLine;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import io.nemcon.services.feign.PropagatingFeign;
import io.nemcon.services.grpc.PropagatingGrpcCalls;
import org.apache.dubbo.config.ReferenceConfig;
import org.springframework.context.ApplicationContext;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** A way to call the stock service, with what the starter has put into the application. */
enum CalledBy {
    REST_CLIENT("http") {
        @Override
        String take(int order, int port, ApplicationContext beans) {
            RestClient http = beans.getBean(RestClient.Builder.class).build();
            return http.post().uri(address(order, port)).retrieve().body(String.class);
        }
    },
    REST_TEMPLATE("http") {
        @Override
        String take(int order, int port, ApplicationContext beans) {
            return restTemplate(beans).postForObject(address(order, port), null, String.class);
        }
    },
    WEB_CLIENT("http") {
        @Override
        String take(int order, int port, ApplicationContext beans) {
            WebClient http = beans.getBean(WebClient.Builder.class).build();
            return http.post()
                    .uri(address(order, port))
                    .retrieve()
                    .bodyToMono(String.class)
                    .block();
        }
    },
    FEIGN("http") {
        @Override
        String take(int order, int port, ApplicationContext beans) {
            return Feign.builder()
                    .addCapability(beans.getBean(PropagatingFeign.class))
                    .target(FeignStock.class, "http://127.0.0.1:" + port)
                    .take(order);
        }
    },
    GRPC("grpc") {
        @Override
        String take(int order, int port, ApplicationContext beans) {
            ManagedChannel channel = Grpc.newChannelBuilder("127.0.0.1:" + port, InsecureChannelCredentials.create())
                    .build();
            try {
                return ClientCalls.blockingUnaryCall(
                        ClientInterceptors.intercept(channel, beans.getBean(PropagatingGrpcCalls.class)),
                        GrpcStock.TAKE,
                        CallOptions.DEFAULT,
                        String.valueOf(order));
            } finally {
                channel.shutdownNow();
            }
        }
    },
    DUBBO("dubbo") {
        @Override
        String take(int order, int port, ApplicationContext beans) {
            ReferenceConfig<CalledStock> reference = new ReferenceConfig<>();
            reference.setInterface(CalledStock.class);
            reference.setUrl("dubbo://[" + DubboOnLoopback.HOST + "]:" + port);
            reference.setTimeout(20_000);
            try {
                return reference.get().take(order);
            } finally {
                reference.destroy();
            }
        }
    };

    /** The stock service, as Feign has it. */
    interface FeignStock {

        @RequestLine("POST /take?order={order}")
        String take(@Param("order") int order);
    }

    private final String protocol;

    CalledBy(String protocol) {
        this.protocol = protocol;
    }

    String protocol() {
        return protocol;
    }

    /** Returns the answer, or throws what the framework throws. */
    abstract String take(int order, int port, ApplicationContext beans);

    /** Calls the builder by its name, because Spring Boot 3 and 4 have it in different packages. */
    private static RestTemplate restTemplate(ApplicationContext beans) {
        Object builder = beans.getBean("restTemplateBuilder");
        try {
            return (RestTemplate) builder.getClass().getMethod("build").invoke(builder);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private static String address(int order, int port) {
        return "http://127.0.0.1:" + port + "/take?order=" + order;
    }
}

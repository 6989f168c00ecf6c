package io.nemcon.calls;

import feign.Feign;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import io.nemcon.calls.CalledBy.FeignStock;
import io.nemcon.client.Nemcon;
import io.nemcon.services.CalledServices;
import io.nemcon.services.feign.PropagatingFeign;
import io.nemcon.services.grpc.PropagatingGrpcCalls;
import io.nemcon.services.spring.PropagatingRequests;
import io.nemcon.services.webflux.PropagatingWebClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import org.apache.dubbo.rpc.model.ApplicationModel;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;
import org.springframework.web.reactive.function.client.WebClient;

/** Clients of the stock service, set up as docs/guides/services.md shows it. */
record ClientsByHand(
        String address, RestClient rest, RestTemplate template, WebClient web, FeignStock feign, ManagedChannel grpc) {

    static ClientsByHand of(Nemcon nemcon, String address, String grpcAddress) {
        CalledServices called = CalledServices.named(nemcon, "localhost", "shop.StockService");

        RestClient rest = RestClient.builder()
                .requestFactory(new JdkClientHttpRequestFactory()) // follows no redirects
                .requestInterceptor(new PropagatingRequests(called))
                .build();

        RestTemplate template = new RestTemplate(new JdkClientHttpRequestFactory());
        template.getInterceptors().add(new PropagatingRequests(called));

        WebClient web =
                WebClient.builder().apply(new PropagatingWebClient(called)).build();

        FeignStock feign =
                Feign.builder().addCapability(new PropagatingFeign(called)).target(FeignStock.class, address);

        ManagedChannel grpc = Grpc.newChannelBuilder(grpcAddress, InsecureChannelCredentials.create())
                .intercept(new PropagatingGrpcCalls(called))
                .build();

        ApplicationModel.defaultModel().getBeanFactory().registerBean(called); // for Dubbo

        return new ClientsByHand(address, rest, template, web, feign, grpc);
    }

    /** Takes a piece with each client, and returns the orders. */
    List<Integer> takeWithEach(IntSupplier orders) {
        List<Integer> taken = new ArrayList<>();
        taken.add(orders.getAsInt());
        rest.post().uri(address + "/take?order=" + taken.get(0)).retrieve().toBodilessEntity();
        taken.add(orders.getAsInt());
        template.postForLocation(address + "/take?order=" + taken.get(1), null);
        taken.add(orders.getAsInt());
        web.post()
                .uri(address + "/take?order=" + taken.get(2))
                .retrieve()
                .toBodilessEntity()
                .block();
        taken.add(orders.getAsInt());
        feign.take(taken.get(3));
        taken.add(orders.getAsInt());
        ClientCalls.blockingUnaryCall(grpc, GrpcStock.TAKE, CallOptions.DEFAULT, String.valueOf(taken.get(4)));
        grpc.shutdownNow();
        return taken;
    }
}

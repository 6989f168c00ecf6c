package io.nemcon.services.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.nemcon.services.CalledServices;
import io.nemcon.services.JoinedCalls;
import io.nemcon.services.testkit.OneLedger;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Both interceptors with gRPC's server and channel in one process. */
class GrpcCallsTest extends OneLedger {

    private static final MethodDescriptor<String, String> TAKE = method(MethodType.UNARY, "shop.Stock/take");
    private static final MethodDescriptor<String, String> TAKE_MANY =
            method(MethodType.CLIENT_STREAMING, "shop.Stock/takeMany");
    private static final MethodDescriptor<String, String> HEALTH =
            method(MethodType.UNARY, "grpc.health.v1.Health/Check");

    /** The service's method. By default it answers with its transaction. */
    private BiConsumer<String, StreamObserver<String>> work = (request, answers) -> {
        answers.onNext(idOnThread());
        answers.onCompleted();
    };

    private Server server;
    private ManagedChannel channel;
    private Channel propagating;

    private static MethodDescriptor<String, String> method(MethodType type, String name) {
        return MethodDescriptor.<String, String>newBuilder()
                .setType(type)
                .setFullMethodName(name)
                .setRequestMarshaller(new Text())
                .setResponseMarshaller(new Text())
                .build();
    }

    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String value) {
            return new ByteArrayInputStream(value.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public String parse(InputStream stream) {
            try {
                return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        }
    }

    private static String idOnThread() {
        var context = NEMCON.propagation().current();
        return context == null ? "none" : context.gtrid().toString();
    }

    @BeforeEach
    void start() throws IOException {
        start(JoinedCalls.required(NEMCON));
    }

    private void start(JoinedCalls joined) throws IOException {
        ServerCallHandler<String, String> many = ServerCalls.asyncClientStreamingCall(answers -> {
            throw new AssertionError("called");
        });
        server = InProcessServerBuilder.forName("stock")
                .addService(ServerServiceDefinition.builder("shop.Stock")
                        .addMethod(
                                TAKE, ServerCalls.asyncUnaryCall((request, answers) -> work.accept(request, answers)))
                        .addMethod(TAKE_MANY, many)
                        .build())
                .addService(ServerServiceDefinition.builder("grpc.health.v1.Health")
                        .addMethod(HEALTH, ServerCalls.asyncUnaryCall((request, answers) -> {
                            answers.onNext("serving");
                            answers.onCompleted();
                        }))
                        .build())
                .intercept(new JoiningGrpcCalls(joined))
                .build()
                .start();
        channel = InProcessChannelBuilder.forName("stock").build();
        propagating = ClientInterceptors.intercept(
                channel, new PropagatingGrpcCalls(CalledServices.named(NEMCON, "shop.Stock")));
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.shutdownNow();
    }

    private static String take(Channel from) {
        return ClientCalls.blockingUnaryCall(from, TAKE, CallOptions.DEFAULT, "42");
    }

    @Test
    void theServiceWorksInItsCallersTransaction() throws Exception {
        assertThat(take(propagating)).isEqualTo(transactionId);
        assertThat(rollsBack()).isFalse();
    }

    @Test
    void aCallWithoutATransactionIsRefusedOnlyWhereOneIsRequired() throws Exception {
        assertThatThrownBy(() -> take(channel))
                .hasMessageContaining("FAILED_PRECONDITION: shop.Stock/take must be called in a");
        stop();
        start(JoinedCalls.supported(NEMCON));
        assertThat(take(channel)).isEqualTo("none");
        assertThat(take(propagating)).isEqualTo(transactionId);
    }

    @Test
    void anErrorRollsBack() throws Exception {
        work = (request, answers) ->
                answers.onError(Status.NOT_FOUND.withDescription("no item 42").asException());
        assertThatThrownBy(() -> take(propagating)).hasMessage("NOT_FOUND: no item 42");
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void anExceptionRollsBack() throws Exception {
        work = (request, answers) -> {
            throw new IllegalArgumentException("42");
        };
        assertThatThrownBy(() -> take(propagating)).isInstanceOf(StatusRuntimeException.class);
        assertThat(rollsBack()).isTrue();
    }

    /** The caller only sends the header, so it is the service that has to mark the transaction. */
    @Test
    void anUndeclaredCheckedExceptionRollsBack() throws Exception {
        work = (request, answers) -> throwUndeclared(new IOException("42"));
        Metadata sent = new Metadata();
        sent.put(
                Metadata.Key.of("nemcon-tx", Metadata.ASCII_STRING_MARSHALLER),
                NEMCON.propagation().require().toHeader());
        Channel plain = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(sent));
        assertThatThrownBy(() -> take(plain)).isInstanceOf(StatusRuntimeException.class);
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void anAnswerFromAnotherThreadIsRefused() throws Exception {
        CompletableFuture<StreamObserver<String>> later = new CompletableFuture<>();
        work = (request, answers) -> later.complete(answers);
        assertThatThrownBy(() -> take(propagating)).hasMessageContaining("shop.Stock/take answers from another thread");
        StreamObserver<String> answers = later.get();
        assertThatThrownBy(() -> answers.onNext("too late")).hasMessage("call is closed");
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aStreamOfRequestsIsRefused() {
        assertThatThrownBy(() -> propagating.newCall(TAKE_MANY, CallOptions.DEFAULT))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("shop.Stock/takeMany takes a stream of requests");
    }

    @Test
    void whatGrpcRepeatsIsRefused() {
        Metadata second = new Metadata();
        second.put(Metadata.Key.of("grpc-previous-rpc-attempts", Metadata.ASCII_STRING_MARSHALLER), "1");
        ClientInterceptor repeating = MetadataUtils.newAttachHeadersInterceptor(second);
        assertThatThrownBy(() -> take(ClientInterceptors.intercept(propagating, repeating)))
                .hasMessageContaining("repeated by gRPC in a transaction");
    }

    /** A proxy repeats a call with the same metadata, and does not say so. */
    @Test
    void aCallThatAProxyRepeatsIsRefused() throws Exception {
        AtomicInteger served = new AtomicInteger();
        work = (request, answers) -> {
            answers.onNext("taken " + served.incrementAndGet());
            answers.onCompleted();
        };
        Metadata sent = new Metadata();
        CalledServices.all(NEMCON)
                .carriedTo("shop.Stock")
                .forEachHeader(
                        (name, value) -> sent.put(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
        Channel proxy = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(sent));

        assertThat(take(propagating)).isEqualTo("taken 1");
        assertThat(take(propagating)).isEqualTo("taken 2");
        assertThat(take(proxy)).isEqualTo("taken 3");
        assertThatThrownBy(() -> take(proxy))
                .hasMessageContaining("FAILED_PRECONDITION: shop.Stock/take was sent twice");
        assertThat(served).hasValue(3);
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aCallThatHasNoAnswerAtTheCommitRollsBack() throws Exception {
        CompletableFuture<StreamObserver<String>> called = new CompletableFuture<>();
        CompletableFuture<Void> committed = new CompletableFuture<>();
        work = (request, answers) -> {
            called.complete(answers);
            committed.join();
        };
        ClientCalls.futureUnaryCall(propagating.newCall(TAKE, CallOptions.DEFAULT), "42");
        called.get();
        assertThat(rollsBack()).isTrue();
        committed.complete(null);
    }

    /** What the client is told at the end is then the failure of the last attempt. */
    @Test
    void aCallThatWasSentAndIsRepeatedInVainRollsBack() throws Exception {
        ClientInterceptor inVain = new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(
                    MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
                return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                    @Override
                    public void start(Listener<A> answers, Metadata headers) {
                        super.start(
                                new SimpleForwardingClientCallListener<>(answers) {
                                    @Override
                                    public void onClose(Status status, Metadata trailers) {
                                        super.onClose(Status.UNAVAILABLE.withCause(new ConnectException()), trailers);
                                    }
                                },
                                headers);
                    }
                };
            }
        };
        PropagatingGrpcCalls carrying = new PropagatingGrpcCalls(CalledServices.all(NEMCON));
        assertThatThrownBy(() -> take(ClientInterceptors.intercept(channel, inVain, carrying)))
                .hasMessageContaining("UNAVAILABLE");
        assertThat(rollsBack()).isTrue();
    }

    @Test
    void aHealthCheckNeedsNoTransaction() {
        assertThat(ClientCalls.blockingUnaryCall(channel, HEALTH, CallOptions.DEFAULT, ""))
                .isEqualTo("serving");
    }
}

package io.nemcon.services.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.CalledServices;
import io.nemcon.services.CarriedTransaction;
import java.util.concurrent.TimeUnit;

/**
 * Sends the calling thread's transaction with each call, as the metadata {@value TransactionContext#HEADER}.
 *
 * <pre>{@code
 * Channel channel = ManagedChannelBuilder.forTarget("stock.internal:9090")
 *         .intercept(new PropagatingGrpcCalls(CalledServices.all(nemcon)))
 *         .build();
 * }</pre>
 *
 * <p>If the service has several instances, give the channel the load-balancing policy {@value
 * AffinityLoadBalancerProvider#POLICY}.
 *
 * <p>After any status but OK the transaction can only roll back, unless the service was not reached; and so it can if
 * there is no answer at the commit. A call ends with
 * the transaction's timeout at the latest. Methods with a stream of requests are refused in a transaction: a service
 * could be asked for its vote between two of them.
 */
public final class PropagatingGrpcCalls implements ClientInterceptor {

    static final Metadata.Key<String> HEADER = key(TransactionContext.HEADER);
    static final Metadata.Key<String> NUMBER = key(NumberedCall.HEADER);
    static final Metadata.Key<String> PARTICIPANTS = key(ServiceCall.PARTICIPANTS_HEADER);
    static final Metadata.Key<String> RECEIPT = key(Receipt.HEADER);

    private final CalledServices called;

    public PropagatingGrpcCalls(CalledServices called) {
        this.called = called;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        CarriedTransaction carried =
                called.carriedTo(String.valueOf(next.authority()), String.valueOf(method.getServiceName()));
        if (carried == null) {
            return next.newCall(method, options);
        }
        if (!method.getType().clientSendsOneMessage()) {
            throw Status.FAILED_PRECONDITION
                    .withDescription(streamRefused(method))
                    .asRuntimeException();
        }
        long millisLeft = carried.context().millisLeft();
        CallOptions inTime = options.getDeadline() != null
                        && options.getDeadline().timeRemaining(TimeUnit.MILLISECONDS) <= millisLeft
                ? options
                : options.withDeadlineAfter(millisLeft, TimeUnit.MILLISECONDS);
        CallOptions carrying = inTime.withStreamTracerFactory(noting(carried))
                .withOption(AffinityLoadBalancer.AFFINITY, carried.affinity());
        return new SimpleForwardingClientCall<>(
                new RedirectedCall<>(() -> next.newCall(method, carrying), carried.affinity())) {
            @Override
            public void start(Listener<A> answers, Metadata headers) {
                carried.awaitAnswer(method.getFullMethodName());
                carried.forEachHeader((name, value) -> headers.put(key(name), value));
                super.start(watched(answers, method, carried), headers);
            }
        };
    }

    static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    /** Notes when a call is sent: after a repeated attempt its status says nothing about the first one. */
    private static ClientStreamTracer.Factory noting(CarriedTransaction carried) {
        return new ClientStreamTracer.Factory() {
            @Override
            public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
                return new ClientStreamTracer() {
                    @Override
                    public void outboundHeaders() {
                        carried.sent();
                    }
                };
            }
        };
    }

    static String streamRefused(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName() + " takes a stream of requests, so it can't be part of a transaction: send"
                + " them in one request, or call it outside of the transaction";
    }

    private static <A> ClientCall.Listener<A> watched(
            ClientCall.Listener<A> answers, MethodDescriptor<?, ?> method, CarriedTransaction carried) {
        return new SimpleForwardingClientCallListener<>(answers) {
            @Override
            public void onHeaders(Metadata headers) {
                carried.answered(method.getFullMethodName());
                super.onHeaders(headers);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                carried.received(String.valueOf(method.getServiceName()), status.isOk(), trailers.get(RECEIPT));
                if (status.isOk()) {
                    carried.answered(method.getFullMethodName());
                } else {
                    carried.failed(method.getFullMethodName(), status.asRuntimeException());
                }
                super.onClose(status, trailers);
            }
        };
    }
}

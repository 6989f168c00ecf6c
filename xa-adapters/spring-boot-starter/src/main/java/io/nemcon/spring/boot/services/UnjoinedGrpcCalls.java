package io.nemcon.spring.boot.services;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.internal.WriteChecks;

/** Applies {@link UnjoinedCalls} to gRPC calls. */
record UnjoinedGrpcCalls(UnjoinedCalls calls) implements ServerInterceptor {

    private static final Metadata.Key<String> TRANSACTION = key(TransactionContext.HEADER);
    private static final Metadata.Key<String> NUMBER = key(NumberedCall.HEADER);
    private static final Metadata.Key<String> RECEIPT = key(Receipt.HEADER);

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (!headers.containsKey(TRANSACTION)) {
            return next.startCall(call, headers);
        }
        String receipt = calls.receiptFor(headers.get(TRANSACTION), headers.get(NUMBER));
        ServerCall<Q, A> withReceipt = new SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                if (receipt != null && !trailers.containsKey(RECEIPT)) {
                    trailers.put(RECEIPT, receipt);
                }
                super.close(status, trailers);
            }
        };
        String method = call.getMethodDescriptor().getFullMethodName();
        String subject = method.replace('/', ':');
        return new SimpleForwardingServerCallListener<>(next.startCall(withReceipt, headers)) {
            /** A method with a stream of requests does its work here. */
            @Override
            @SuppressWarnings("try") // the scope only has to be closed
            public void onMessage(Q message) {
                try (WriteChecks.Scope suspected = calls.suspectWrites(subject, method)) {
                    super.onMessage(message);
                }
            }

            @Override
            @SuppressWarnings("try") // the scope only has to be closed
            public void onHalfClose() {
                try (WriteChecks.Scope suspected = calls.suspectWrites(subject, method);
                        JoinedScope guarded = calls.guard(method)) {
                    super.onHalfClose();
                }
            }
        };
    }
}

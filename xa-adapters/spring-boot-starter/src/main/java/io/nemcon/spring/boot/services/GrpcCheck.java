package io.nemcon.spring.boot.services;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.IndependentWork;

/** Checks the gRPC calls of an application that declares no services. Thread-safe. */
record GrpcCheck(DeferredChecks checks) implements ClientInterceptor {

    private static final Metadata.Key<String> TRANSACTION =
            Metadata.Key.of(TransactionContext.HEADER, Metadata.ASCII_STRING_MARSHALLER);

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        IndependentWork work = checks.inTransaction();
        if (work == null) {
            return next.newCall(method, options);
        }
        IndependentWork.Origin origin = work.ofThisThread();
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            public void start(Listener<A> answers, Metadata headers) {
                if (!headers.containsKey(TRANSACTION)) {
                    origin.beforeCall(String.valueOf(method.getServiceName()));
                }
                super.start(answers, headers);
            }
        };
    }
}

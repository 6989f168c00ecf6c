package io.nemcon.services.grpc;

import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.JoinedCalls;
import io.nemcon.services.internal.Refusals;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the work of gRPC calls part of their callers' transactions, by the metadata
 * {@value TransactionContext#HEADER}.
 *
 * <pre>{@code
 * Server server = ServerBuilder.forPort(9090)
 *         .addService(new StockService(stock))
 *         .intercept(new JoiningGrpcCalls(JoinedCalls.required(nemcon)))
 *         .build();
 * }</pre>
 *
 * <p>This holds for the thread that runs the service's method. If the method throws, answers with another status than
 * OK, or its caller has gone, the transaction is marked for rollback. In a transaction these are refused:
 *
 * <ul>
 *   <li>methods that return before they have answered: what other threads do would commit by itself
 *   <li>methods with a stream of requests: the vote could be asked for between two of them
 *   <li>calls that gRPC or a proxy repeats, by a retry or hedging policy: their work could be done twice
 * </ul>
 */
public final class JoiningGrpcCalls implements ServerInterceptor {

    private static final Logger LOG = LoggerFactory.getLogger(JoiningGrpcCalls.class);

    /** Sent by gRPC's clients with each attempt but the first one. */
    private static final Metadata.Key<String> ATTEMPTS_BEFORE =
            Metadata.Key.of("grpc-previous-rpc-attempts", Metadata.ASCII_STRING_MARSHALLER);

    private final JoinedCalls joined;

    public JoiningGrpcCalls(JoinedCalls joined) {
        this.joined = joined;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        String header = headers.get(PropagatingGrpcCalls.HEADER);
        if (header == null && (!joined.isRequired() || isOfGrpcItself(call))) {
            return next.startCall(call, headers);
        }
        String refusal = refusal(call, headers);
        if (refusal != null) {
            refuse(call, Status.FAILED_PRECONDITION.withDescription(refusal), null);
            return new ServerCall.Listener<>() {};
        }
        String number = headers.get(PropagatingGrpcCalls.NUMBER);
        String participants = headers.get(PropagatingGrpcCalls.PARTICIPANTS);
        // An interceptor that copies all metadata to further calls must not pass the transaction on.
        ServiceCall.HEADERS.forEach(name -> headers.discardAll(PropagatingGrpcCalls.key(name)));
        AnsweredCall<Q, A> answered = new AnsweredCall<>(call);
        return new SimpleForwardingServerCallListener<>(next.startCall(answered, headers)) {
            /** The service's method runs in here. */
            @Override
            public void onHalfClose() {
                JoinedScope scope;
                try {
                    scope = joined.join(
                            header,
                            number,
                            participants,
                            call.getMethodDescriptor().getFullMethodName());
                } catch (JoinRefusedException refused) {
                    refuse(
                            call,
                            statusOf(refused.kind()).withDescription(refused.getMessage()),
                            Refusals.receiptOf(refused, header, number));
                    return;
                }
                answered.runIn(scope, super::onHalfClose);
            }
        };
    }

    /** Health checks and the like do no work that could be part of a transaction. */
    private static boolean isOfGrpcItself(ServerCall<?, ?> call) {
        String service = String.valueOf(call.getMethodDescriptor().getServiceName());
        return service.startsWith("grpc.health.") || service.startsWith("grpc.reflection.");
    }

    private static @Nullable String refusal(ServerCall<?, ?> call, Metadata headers) {
        if (!headers.containsKey(PropagatingGrpcCalls.HEADER)) {
            return call.getMethodDescriptor().getFullMethodName() + " must be called in a transaction, but the header "
                    + TransactionContext.HEADER + " is missing: its work would commit independently";
        }
        if (!call.getMethodDescriptor().getType().clientSendsOneMessage()) {
            return PropagatingGrpcCalls.streamRefused(call.getMethodDescriptor());
        }
        if (headers.containsKey(ATTEMPTS_BEFORE)) {
            return call.getMethodDescriptor().getFullMethodName() + " is repeated by gRPC in a transaction, where its"
                    + " work may have been done already: roll back and repeat the transaction";
        }
        return null;
    }

    private static void refuse(ServerCall<?, ?> call, Status status, @Nullable Receipt receipt) {
        LOG.atLevel(Refusals.levelOf(receipt))
                .log("{} is refused: {}", call.getMethodDescriptor().getFullMethodName(), status.getDescription());
        call.close(status, AnsweredCall.withReceipt(new Metadata(), receipt));
    }

    private static Status statusOf(JoinRefusedException.Kind kind) {
        return switch (kind) {
            case MISSING, OVER -> Status.FAILED_PRECONDITION;
            case MALFORMED -> Status.INVALID_ARGUMENT;
            case REFUSED, UNREACHABLE -> Status.UNAVAILABLE;
        };
    }
}

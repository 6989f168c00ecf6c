package io.nemcon.services.grpc;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;
import io.nemcon.services.InstanceAffinity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A call with one request, which is sent again if an instance refuses it in favour of another. Thread-safe. */
final class RedirectedCall<Q, A> extends ForwardingClientCall<Q, A> {

    private final Supplier<ClientCall<Q, A>> attempts;
    private final InstanceAffinity affinity;

    /**
     * What was done with the call so far, to be done with each further attempt. Guarded by this, like the next field.
     */
    private final List<Consumer<ClientCall<Q, A>>> steps = new ArrayList<>();

    private boolean answered;
    private volatile ClientCall<Q, A> attempt;

    RedirectedCall(Supplier<ClientCall<Q, A>> attempts, InstanceAffinity affinity) {
        this.attempts = attempts;
        this.affinity = affinity;
        this.attempt = attempts.get();
    }

    @Override
    protected ClientCall<Q, A> delegate() {
        return attempt;
    }

    @Override
    public void start(Listener<A> listener, Metadata headers) {
        Listener<A> redirecting = new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onHeaders(Metadata received) {
                answered();
                super.onHeaders(received);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                if (!sendsAgain(trailers)) {
                    super.onClose(status, trailers);
                }
            }
        };
        run(call -> {
            Metadata copy = new Metadata(); // A call changes the headers that it is given.
            copy.merge(headers);
            call.start(redirecting, copy);
        });
    }

    @Override
    public void request(int messages) {
        run(call -> call.request(messages));
    }

    @Override
    public void sendMessage(Q message) {
        run(call -> call.sendMessage(message));
    }

    @Override
    public void halfClose() {
        run(ClientCall::halfClose);
    }

    @Override
    public void cancel(@Nullable String message, @Nullable Throwable cause) {
        run(call -> call.cancel(message, cause));
    }

    private synchronized void run(Consumer<ClientCall<Q, A>> step) {
        if (!answered) {
            steps.add(step);
        }
        step.accept(attempt);
    }

    private synchronized void answered() {
        answered = true;
        steps.clear();
    }

    private synchronized boolean sendsAgain(Metadata trailers) {
        if (answered || !affinity.triesAnotherAfter(trailers.get(PropagatingGrpcCalls.RECEIPT))) {
            return false;
        }
        ClientCall<Q, A> next = attempts.get();
        attempt = next;
        List.copyOf(steps).forEach(step -> step.accept(next));
        return true;
    }
}

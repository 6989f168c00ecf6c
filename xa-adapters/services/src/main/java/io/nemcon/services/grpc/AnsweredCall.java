package io.nemcon.services.grpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.Receipt;
import io.nemcon.services.internal.RollbackMark;
import org.jspecify.annotations.Nullable;

/**
 * A call whose answer must come from the thread that works in the transaction, and before the service's method returns.
 * Otherwise the transaction is marked for rollback, and the caller told why. Thread-safe.
 */
final class AnsweredCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private final Object lock = new Object();

    /** The thread that works in the transaction, while it does. Guarded by the lock, like the fields below. */
    private @Nullable Thread worker;

    private @Nullable JoinedScope scope;
    private boolean closed;

    AnsweredCall(ServerCall<Q, A> call) {
        super(call);
    }

    /** Runs the service's method, and leaves the transaction. */
    void runIn(JoinedScope joined, Runnable method) {
        try (joined) {
            begin(joined);
            try {
                method.run();
            } catch (Throwable failed) {
                end(joined, failed);
                throw failed;
            }
            end(joined, null);
        }
    }

    private void begin(JoinedScope joined) {
        synchronized (lock) {
            worker = Thread.currentThread();
            scope = joined;
        }
    }

    private void end(JoinedScope joined, @Nullable Throwable failure) {
        boolean returned = failure == null;
        boolean answered;
        synchronized (lock) {
            worker = null;
            answered = closed;
            closed |= returned;
        }
        if (!returned || !answered || isCancelled()) {
            RollbackMark.set(joined, getMethodDescriptor().getFullMethodName(), failure);
        }
        if (returned && !answered) {
            super.close(late(), new Metadata());
        }
    }

    private Status late() {
        return Status.FAILED_PRECONDITION.withDescription(getMethodDescriptor().getFullMethodName()
                + " answers from another thread, so it can't be part of a transaction: what that thread does would"
                + " commit independently. Do the work and answer before the method returns");
    }

    @Override
    public void close(Status status, Metadata trailers) {
        JoinedScope joined;
        boolean elsewhere;
        synchronized (lock) {
            if (closed) {
                return; // the caller was told already
            }
            joined = scope;
            elsewhere = joined != null && worker != Thread.currentThread();
            closed = true;
        }
        Status told = elsewhere && status.isOk() ? late() : status;
        if (joined != null && !told.isOk()) {
            // This has to be done before the caller can commit.
            RollbackMark.set(joined, getMethodDescriptor().getFullMethodName(), told.asRuntimeException());
        }
        super.close(told, withReceipt(trailers, joined == null ? null : joined.receipt()));
    }

    /** Replaces a receipt that the service may have copied from the trailers of its own call. */
    static Metadata withReceipt(Metadata trailers, @Nullable Receipt receipt) {
        if (receipt != null) {
            trailers.discardAll(PropagatingGrpcCalls.RECEIPT);
            trailers.put(PropagatingGrpcCalls.RECEIPT, receipt.toHeader());
        }
        return trailers;
    }
}

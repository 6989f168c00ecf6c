package io.nemcon.services.dubbo;

import io.nemcon.services.CarriedTransaction;
import org.apache.dubbo.common.stream.StreamObserver;
import org.apache.dubbo.rpc.Invocation;
import org.apache.dubbo.rpc.RpcException;
import org.apache.dubbo.rpc.protocol.tri.CancelableStreamObserver;

/**
 * Streaming methods of Dubbo's Triple protocol. To a filter their calls look answered as soon as the stream is open:
 * the requests and answers pass no filter.
 */
final class Streams {

    private Streams() {}

    /** Whether the method has a stream of requests. Its only argument is then the observer of its answers. */
    static boolean takesRequests(Invocation invocation) {
        Object[] arguments = invocation.getArguments();
        return arguments != null && arguments.length == 1 && arguments[0] instanceof StreamObserver;
    }

    static String requestsRefused(String call) {
        return call + " takes a stream of requests, so it can't be part of a transaction: their work would commit"
                + " independently. Send them in one request, or call it outside of the transaction";
    }

    /**
     * If the method has one request and a stream of answers, lets that stream say when the call is answered or has
     * failed. Otherwise the caller could commit before the service has joined.
     *
     * @return whether it is such a method
     */
    static boolean watchAnswers(Invocation invocation, CarriedTransaction carried, String call) {
        Object[] arguments = invocation.getArguments();
        if (arguments == null || arguments.length != 2 || !(arguments[1] instanceof StreamObserver<?> answers)) {
            return false;
        }
        if (answers instanceof CancelableStreamObserver) { // Dubbo treats it by its class, so it can't be wrapped
            throw new RpcException(call + " can't be part of a transaction with a CancelableStreamObserver, because"
                    + " Nemcon would not see its answers: use a plain StreamObserver");
        }
        arguments[1] = new Watched<>(answers, carried, call);
        return true;
    }

    private record Watched<A>(StreamObserver<A> answers, CarriedTransaction carried, String call)
            implements StreamObserver<A> {

        @Override
        public void onNext(A answer) {
            carried.answered(call);
            answers.onNext(answer);
        }

        @Override
        public void onError(Throwable failure) {
            carried.failed(call, failure);
            answers.onError(failure);
        }

        @Override
        public void onCompleted() {
            carried.received(call, true, null);
            carried.answered(call);
            answers.onCompleted();
        }
    }
}

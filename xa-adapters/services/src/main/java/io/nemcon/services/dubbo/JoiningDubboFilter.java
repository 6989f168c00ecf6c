package io.nemcon.services.dubbo;

import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.JoinedCalls;
import io.nemcon.services.internal.Refusals;
import io.nemcon.services.internal.RollbackMark;
import org.apache.dubbo.common.constants.CommonConstants;
import org.apache.dubbo.common.extension.Activate;
import org.apache.dubbo.rpc.AsyncRpcResult;
import org.apache.dubbo.rpc.Filter;
import org.apache.dubbo.rpc.Invocation;
import org.apache.dubbo.rpc.Invoker;
import org.apache.dubbo.rpc.Result;
import org.apache.dubbo.rpc.RpcContext;
import org.apache.dubbo.rpc.RpcException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the work of Dubbo calls part of their callers' transactions, by the attachment
 * {@value TransactionContext#HEADER}. Dubbo creates it; the application registers how calls join:
 *
 * <pre>{@code
 * ApplicationModel.defaultModel().getBeanFactory().registerBean(JoinedCalls.required(nemcon));
 * }</pre>
 *
 * <p>This holds for the thread that runs the service's method. If the method throws, the transaction is marked for
 * rollback. Methods that go on after they have returned are refused in a transaction: what other threads do would
 * commit by itself. So are methods with a stream of requests, and calls that were served before. A call with a
 * transaction is refused too if nothing is registered.
 */
@Activate(group = CommonConstants.PROVIDER)
public final class JoiningDubboFilter implements Filter {

    private static final Logger LOG = LoggerFactory.getLogger(JoiningDubboFilter.class);

    private @Nullable JoinedCalls joined;

    /** Called by Dubbo, with a bean of Spring's of this name or the one that was registered. */
    public void setNemconJoinedCalls(@Nullable JoinedCalls calls) {
        joined = calls;
    }

    @Override
    public Result invoke(Invoker<?> invoker, Invocation invocation) {
        String header = invocation.getAttachment(TransactionContext.HEADER);
        String call = invoker.getInterface().getName() + "." + invocation.getMethodName();
        if (header == null && isOfDubboItself(invoker.getInterface().getName())) {
            return invoker.invoke(invocation);
        }
        if (joined == null) {
            return header == null
                    ? invoker.invoke(invocation)
                    : refused(
                            call + " is called in a transaction, which this service does not join: set"
                                    + " nemcon.services.join or register a JoinedCalls, or don't name the service"
                                    + " in the caller's nemcon.services.called or CalledServices",
                            invocation);
        }
        if (header != null && Streams.takesRequests(invocation)) {
            return refused(Streams.requestsRefused(call), invocation);
        }
        String number = invocation.getAttachment(NumberedCall.HEADER);
        String participants = invocation.getAttachment(ServiceCall.PARTICIPANTS_HEADER);
        ServiceCall.HEADERS.forEach(
                RpcContext.getServerAttachment()::removeAttachment); // or further calls would send them
        JoinedScope scope;
        try {
            // Only a broadcast has the other attachments of a numbered call, but no number.
            scope = header != null && participants != null && number == null
                    ? joined.joinBroadcast(header)
                    : joined.join(header, number, participants, call);
        } catch (JoinRefusedException refusal) {
            return refused(
                    call + " is refused: " + refusal.getMessage(),
                    invocation,
                    Refusals.receiptOf(refusal, header, number));
        }
        try (scope) {
            return scope.context() == null ? invoker.invoke(invocation) : work(invoker, invocation, scope, call);
        }
    }

    /** Callers ask these for what the service offers and for its health, before and beside all transactions. */
    private static boolean isOfDubboItself(String service) {
        return service.startsWith("org.apache.dubbo.")
                || service.startsWith("io.grpc.health.")
                || service.startsWith("io.grpc.reflection.");
    }

    private static Result work(Invoker<?> invoker, Invocation invocation, JoinedScope scope, String call) {
        try {
            Result result = invoker.invoke(invocation);
            if (result instanceof AsyncRpcResult later
                    && !later.getResponseFuture().isDone()) {
                result = refused(
                        call + " continues asynchronously after it has returned, so it can't be part of a"
                                + " transaction: work on other threads would commit independently",
                        invocation);
            }
            if (result.hasException()) {
                RollbackMark.set(scope, call, result.getException());
            }
            return DubboReceipts.attach(result, scope.receipt());
        } catch (Throwable failed) {
            RollbackMark.set(scope, call, failed);
            throw failed;
        }
    }

    private static Result refused(String why, Invocation invocation) {
        return refused(why, invocation, null);
    }

    private static Result refused(String why, Invocation invocation, @Nullable Receipt receipt) {
        LOG.atLevel(Refusals.levelOf(receipt)).log(why);
        RuntimeException refusal = receipt == null ? new RpcException(why) : DubboReceipts.refusal(why, receipt);
        return AsyncRpcResult.newDefaultAsyncResult(refusal, invocation);
    }
}

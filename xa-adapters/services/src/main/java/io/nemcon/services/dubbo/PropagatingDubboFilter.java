package io.nemcon.services.dubbo;

import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.services.CalledServices;
import io.nemcon.services.CarriedTransaction;
import io.nemcon.services.InstanceAffinity;
import org.apache.dubbo.common.URL;
import org.apache.dubbo.common.constants.CommonConstants;
import org.apache.dubbo.common.extension.Activate;
import org.apache.dubbo.rpc.AsyncRpcResult;
import org.apache.dubbo.rpc.Invocation;
import org.apache.dubbo.rpc.Invoker;
import org.apache.dubbo.rpc.Result;
import org.apache.dubbo.rpc.RpcContext;
import org.apache.dubbo.rpc.RpcException;
import org.apache.dubbo.rpc.cluster.filter.ClusterFilter;
import org.apache.dubbo.rpc.support.RpcUtils;
import org.jspecify.annotations.Nullable;

/**
 * Sends the calling thread's transaction with each call to a service that takes part, as the attachment
 * {@value TransactionContext#HEADER}. Dubbo creates it; the application registers which services take part:
 *
 * <pre>{@code
 * ApplicationModel.defaultModel().getBeanFactory().registerBean(CalledServices.named(nemcon, "shop.StockService"));
 * }</pre>
 *
 * <p>In a transaction Dubbo does not repeat a call that has failed, because its work may be done already; the
 * transaction can only roll back then. Calls that are not answered ({@code return=false}) are refused, and so are
 * methods with a stream of requests and the clusters {@code failback}, {@code forking} and {@code failsafe}.
 */
@Activate(group = CommonConstants.CONSUMER)
public final class PropagatingDubboFilter implements ClusterFilter {

    /** Dubbo calls these itself, on the thread that first uses a reference. */
    private static final String METADATA_SERVICES = "org.apache.dubbo.metadata.";

    private @Nullable CalledServices called;

    /** Called by Dubbo, with a bean of Spring's of this name or the one that was registered. */
    public void setNemconCalledServices(@Nullable CalledServices services) {
        called = services;
    }

    private @Nullable CarriedTransaction carriedTo(String service) {
        return called == null || service.startsWith(METADATA_SERVICES) ? null : called.carriedTo(service);
    }

    @Override
    public Result invoke(Invoker<?> invoker, Invocation invocation) {
        CarriedTransaction carried = carriedTo(invoker.getInterface().getName());
        if (carried == null) {
            return invoker.invoke(invocation);
        }
        String call = invoker.getInterface().getName() + "." + invocation.getMethodName();
        refuseWhatNobodyCanWaitFor(invoker.getUrl(), invocation, call);
        carried.forEachHeader(invocation::setAttachment);
        if (invoker.getUrl().getParameter(CommonConstants.CLUSTER_KEY, "").equals("broadcast")) {
            invocation.getObjectAttachments().remove(NumberedCall.HEADER); // every instance is meant to serve it
        } else {
            AffinityRouting.attach(invocation, carried.affinity());
        }
        boolean answersLater = Streams.watchAnswers(invocation, carried, call);
        carried.awaitAnswer(call);
        try {
            return sendToRightInstance(invoker, invocation, carried.affinity())
                    .whenCompleteWithContext((answer, failure) -> {
                        Throwable thrown = failure == null ? answer.getException() : failure;
                        if (!answersLater) {
                            carried.received(
                                    invoker.getInterface().getName(),
                                    thrown == null,
                                    failure == null ? DubboReceipts.of(answer) : null);
                        }
                        if (thrown != null) {
                            carried.failed(call, thrown);
                        } else if (!answersLater) {
                            carried.answered(call);
                        }
                    });
        } catch (RpcException failed) {
            carried.failed(call, failed);
            throw failed;
        }
    }

    /** An asynchronous call is not sent again, because its refusal arrives on a thread without the caller's context. */
    private static Result sendToRightInstance(Invoker<?> invoker, Invocation invocation, InstanceAffinity affinity) {
        while (true) {
            RpcContext.getClientAttachment().setObjectAttachment(CommonConstants.RETRIES_KEY, 0);
            Result result = invoker.invoke(invocation);
            AffinityRouting.pinInvoked(invocation);
            boolean answered = !(result instanceof AsyncRpcResult later)
                    || (later.getResponseFuture().isDone()
                            && !later.getResponseFuture().isCompletedExceptionally());
            if (!answered || !affinity.triesAnotherAfter(DubboReceipts.of(result))) {
                return result;
            }
        }
    }

    private static void refuseWhatNobodyCanWaitFor(URL service, Invocation invocation, String call) {
        String cluster = service.getParameter(CommonConstants.CLUSTER_KEY, "");
        if (RpcUtils.isOneway(service, invocation)) {
            throw new RpcException(
                    call + " is a one-way call (return=false), so it can't be part of a transaction: the caller would"
                            + " not know whether its work was done before the commit");
        }
        if (Streams.takesRequests(invocation)) {
            throw new RpcException(Streams.requestsRefused(call));
        }
        if (cluster.equals("failback") || cluster.equals("forking") || cluster.equals("failsafe")) {
            throw new RpcException(call + " can't be part of a transaction with cluster=" + cluster + ", which may do"
                    + " its work twice or hide that it was not done: use failfast or failover");
        }
    }
}

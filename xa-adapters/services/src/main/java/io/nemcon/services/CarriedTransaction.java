package io.nemcon.services;

import io.nemcon.client.context.Receipt;
import io.nemcon.client.context.ServiceCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.client.internal.ServiceCallGuard;
import io.nemcon.client.jta.TransactionControl;
import jakarta.transaction.Transaction;
import java.net.URI;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A transaction on its way to a service, with one call. Thread-safe. */
public final class CarriedTransaction {

    private final ServiceCallGuard guard;
    private final TransactionContext context;
    private final ServiceCall serviceCall;
    private final InstanceAffinity affinity;
    private final Runnable onEnd;

    CarriedTransaction(Transaction transaction, ServiceCall serviceCall, InstanceAffinity affinity, Runnable onEnd) {
        this.guard = serviceCall instanceof ServiceCallGuard.Factory factory
                ? factory.newGuard()
                : new ServiceCallGuard(
                        transaction,
                        reason -> TransactionControl.of(transaction).setRollbackOnlyAfterFailedCall(reason));
        this.context = serviceCall.numbered().context();
        this.serviceCall = serviceCall;
        this.affinity = affinity;
        this.onEnd = onEnd;
    }

    /** Returns where the call has to go. */
    public InstanceAffinity affinity() {
        return affinity;
    }

    /** Returns the transaction's context. */
    public TransactionContext context() {
        return context;
    }

    /** Gives name and value of each header that the call has to send. */
    public void forEachHeader(BiConsumer<String, String> header) {
        serviceCall.forEachHeader(header);
    }

    /**
     * Makes the commit fail until {@link #answered} or {@link #failed} is called. For calls that don't block their
     * thread: the service may not have joined yet, and after the commit it would refuse the work.
     *
     * @param call names the call, for messages
     * @throws IllegalStateException if the transaction's end has begun, or it is marked for rollback
     */
    public void awaitAnswer(String call) {
        guard.requireAnswerBeforeCommit(call);
    }

    /**
     * Notes that the call has left this process. If it fails to connect after that, somebody has tried to repeat it,
     * and the first attempt may have done its work.
     */
    public void sent() {
        guard.onSent();
    }

    /** Notes that the service has begun to answer, so that it has joined. */
    public void answered() {
        guard.onAnswer();
    }

    /**
     * Like {@link #answered()}. If an earlier call of this name could not connect, the commit no longer warns of it.
     *
     * @param call names the call as for {@link #failed}
     */
    public void answered(String call) {
        guard.onAnswer(call);
    }

    /**
     * Notes the status of an HTTP answer. After 502, 503 and 504 the call counts as {@link #failed}: a proxy may have
     * lost the service's answer, and whoever repeats the call then gives it a new number.
     *
     * @param call names the call, for the log
     */
    public void answered(String call, int status) {
        guard.onHttpResponse(call, status);
    }

    /**
     * Takes the reply to an HTTP request: like {@link #answered(String, int)}, and checks that the service has joined.
     *
     * @param address as the application has named it, not as a load balancer has replaced it
     * @param receiptHeader the reply's header {@value Receipt#HEADER}, or null
     */
    public void answered(String method, URI address, int status, @Nullable String receiptHeader) {
        affinity.received(receiptHeader);
        serviceCall.repliedOverHttp(CalledServices.serviceAt(address), method, status, receiptHeader);
        Receipt receipt = Receipt.parse(receiptHeader, serviceCall.numbered());
        if (receipt != null && receipt.asksForAnotherInstance()) {
            answered(); // No work was done, and the receipt has marked the transaction for rollback.
        } else {
            answered(method + " " + address, status);
        }
        onEnd.run();
    }

    /**
     * Takes the receipt of a reply over another protocol than HTTP, and checks that the service has joined. Call it
     * before {@link #answered()} or {@link #failed}.
     *
     * @param receiptHeader the reply's header {@value Receipt#HEADER}, or null
     */
    public void received(String service, boolean succeeded, @Nullable String receiptHeader) {
        affinity.received(receiptHeader);
        serviceCall.replied(service, succeeded, true, receiptHeader);
        onEnd.run();
    }

    /**
     * Marks the transaction for rollback, because the call has failed: nobody knows whether its work was done there,
     * and whoever repeats the call may have it done twice. Does nothing if the service was not reached at all.
     *
     * @param call names the call, for the log
     * @param failure null if it was given up
     */
    public void failed(String call, @Nullable Throwable failure) {
        guard.onFailure(call, failure);
        onEnd.run();
    }
}

package io.nemcon.spring.boot.services;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.JoinListener;
import io.nemcon.client.context.JoinRefusedException;
import io.nemcon.client.context.JoinedScope;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.Propagation;
import io.nemcon.client.context.Receipt;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.internal.WriteChecks;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.services.ServicesProperties.Join;
import jakarta.transaction.SystemException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handles calls that carry a transaction which the starter is not configured to join. Their replies say so. If {@code
 * nemcon.services.join} is not set at all, it may have been forgotten, so a modifying call gets no connection unless the
 * application joins by itself. Any other write of such a call is a risk, unless the setting is {@code never}.
 * Thread-safe.
 */
final class UnjoinedCalls implements JoinListener {

    private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");

    private final Nemcon nemcon;
    private final WriteChecks writes;
    private final @Nullable Join join;

    /** Ends the suspicion of the call that each thread serves. Not static, because each client has its own. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<WriteChecks.@Nullable Scope> suspicions = new ThreadLocal<>();

    /** @param join null if {@code nemcon.services.join} is not set */
    UnjoinedCalls(Nemcon nemcon, @Nullable Join join) {
        this.nemcon = nemcon;
        this.writes = RiskRegistry.of(nemcon.risks()).writes();
        this.join = join;
    }

    static boolean modifies(String httpMethod) {
        return !READING.contains(httpMethod);
    }

    /** Returns the receipt for the reply, unless a filter that joins replaces it; null if the call has no number. */
    @Nullable
    String receiptFor(@Nullable String header, @Nullable String number) {
        try {
            NumberedCall call = NumberedCall.parse(header, number);
            Receipt.Kind kind = join == Join.NEVER ? Receipt.Kind.INDEPENDENT : Receipt.Kind.DECLINED;
            return call == null ? null : new Receipt(call.number(), kind).toHeader();
        } catch (JoinRefusedException malformed) {
            return null;
        }
    }

    /**
     * Makes each write of the calling thread a risk, until it joins a transaction or the result is closed.
     *
     * @param subject names the call, without parts that differ from one call to the next
     */
    WriteChecks.Scope suspectWrites(String subject, String call) {
        // With a transaction, an earlier filter has joined, or a test calls on its own thread.
        if (join == Join.NEVER || hasTransaction()) {
            return () -> {};
        }
        suspicions.set(writes.suspect(
                RiskKind.UNJOINED_REQUEST,
                subject,
                call + " was called in a transaction that it does not join, so its writes would survive the"
                        + " caller's rollback"));
        return this::endSuspicion;
    }

    /** A joined call may well write beside its caller's transaction, as with {@code REQUIRES_NEW}. */
    @Override
    public Runnable joined() {
        endSuspicion();
        return () -> {};
    }

    private void endSuspicion() {
        WriteChecks.Scope suspicion = suspicions.get();
        suspicions.remove();
        if (suspicion != null) {
            suspicion.close();
        }
    }

    private boolean hasTransaction() {
        try {
            return nemcon.propagation().isJoined()
                    || nemcon.transactionManager().getTransaction() != null;
        } catch (SystemException unknown) {
            throw new IllegalStateException("the thread's transaction is not known", unknown);
        }
    }

    /** Returns the scope in which to serve a call that may write. */
    JoinedScope guard(String call) {
        Propagation propagation = nemcon.propagation();
        return join != null || propagation.isJoined()
                ? propagation.joinIfPresent(null)
                : propagation.refuseWorkUntilJoined(
                        call + " was called in a transaction, but this service does not join"
                                + " it, so its work would not roll back with the caller. Set"
                                + " nemcon.services.join=supported, or nemcon.services.join=never if the work is meant"
                                + " to commit independently");
    }
}

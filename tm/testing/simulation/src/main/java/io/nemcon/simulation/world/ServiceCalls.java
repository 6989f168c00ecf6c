package io.nemcon.simulation.world;

import io.nemcon.client.Nemcon;
import io.nemcon.client.context.NumberedCall;
import io.nemcon.client.context.TransactionContext;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.network.SimNetwork;
import java.sql.SQLException;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Calls from one application's threads to other applications. Each carries the thread's transaction along. */
final class ServiceCalls {

    /** One in so many numbered calls is sent again by a proxy, which may choose any application. */
    private static final int REPEATED_ONE_IN = 12;

    private static final long REPEAT_WITHIN_NS = 2_000_000_000L;

    /** The headers of a call. The number is null if it has none. */
    record Headers(String transaction, @Nullable String number) {}

    private final World world;
    private final Machine machine;
    private final Host host;
    private final Nemcon client;

    ServiceCalls(World world, Machine machine, Host host, Nemcon client) {
        this.world = world;
        this.machine = machine;
        this.host = host;
        this.client = client;
    }

    /**
     * Sends a request without waiting. The answer says whether the work was done; it never comes if request or answer
     * is lost.
     */
    CompletableFuture<Boolean> send(ServiceRequest request) {
        return send(request, 0);
    }

    /** The same after a delay. By then the thread may have begun to commit. */
    CompletableFuture<Boolean> send(ServiceRequest request, long afterNs) {
        TransactionContext context = client.propagation().require();
        SplittableRandom random = new SplittableRandom(host.randomLong());
        NumberedCall call = random.nextBoolean() ? new NumberedCall(context, random.nextLong()) : null;
        Headers header = call == null
                ? new Headers(context.toHeader(), null)
                : new Headers(call.transactionHeader(), call.numberHeader());
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        if (afterNs == 0) {
            carry(header, request, answer);
        } else {
            machine.after(afterNs, () -> carry(header, request, answer));
        }
        if (call != null && random.nextInt(REPEATED_ONE_IN) == 0) {
            AppProcess other = world.apps().get(random.nextInt(world.apps().size()));
            answer.thenRun(() -> machine.after(
                    random.nextLong(1 + (REPEAT_WITHIN_NS >> random.nextInt(12))),
                    () -> repeat(header, other, answer.join())));
        }
        return answer;
    }

    /** Repeats a call that has done its work. The repeat must do none, so it does not matter what it asks for. */
    private void repeat(Headers header, AppProcess to, boolean done) {
        if (done) {
            carry(header, new ServiceRequest(to, 0, null), new CompletableFuture<>());
        }
    }

    private void carry(Headers header, ServiceRequest request, CompletableFuture<Boolean> answer) {
        Machine called = World.incarnationOf(request.to());
        machine.trace(() -> "-> " + request);
        if (called != null) {
            SimNetwork network = world.network();
            network.carry(
                    machine,
                    called,
                    () -> request.to()
                            .serve(
                                    header,
                                    request,
                                    done -> network.carry(called, machine, () -> answer.complete(done))));
        }
    }

    /** @throws SQLException if there is no answer in time, or the work was not done */
    void await(CompletableFuture<Boolean> answer, long timeoutNs) throws SQLException {
        boolean done;
        try {
            done = host.await(answer, timeoutNs);
        } catch (TimeoutException | ExecutionException silent) {
            throw new SQLException("no answer", silent);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new SQLException("interrupted", interrupted);
        }
        if (!done) {
            throw new SQLException("it was not done");
        }
    }
}

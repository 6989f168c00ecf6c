package io.nemcon.simulation.world;

import io.nemcon.client.Nemcon;
import io.nemcon.node.host.Host;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.network.SimNetwork;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/** Calls from one application's threads to other applications. Each carries the thread's transaction along. */
final class ServiceCalls {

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
        String header = client.propagation().require().toHeader();
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        if (afterNs == 0) {
            carry(header, request, answer);
        } else {
            machine.after(afterNs, () -> carry(header, request, answer));
        }
        return answer;
    }

    private void carry(String header, ServiceRequest request, CompletableFuture<Boolean> answer) {
        Machine called = World.incarnationOf(request.to());
        machine.trace(() -> "-> " + request);
        if (called != null) {
            SimNetwork network = world.network();
            network.carry(machine, called, () -> request.to()
                    .serve(header, request, done -> network.carry(called, machine, () -> answer.complete(done))));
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

package io.nemcon.simulation.world;

import io.nemcon.simulation.world.Accounts.Account;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/**
 * Work of several applications in one transaction, which a thread of one of them began. Most callers wait for every
 * answer before they commit, and money moves from one application to the other. Some do not wait. Then each application
 * moves money among its own accounts, so that every part that gets into the transaction is whole.
 */
final class SharedTransfer {

    private static final long MILLI = 1_000_000;

    /** Longest delay of calls whose answers nobody waits for. The caller commits meanwhile. */
    private static final long LATE_NS = 4 * MILLI;

    private final World world;
    private final String name;
    private final ServiceCalls calls;
    private final Accounts accounts;
    private final SplittableRandom random;

    /** @param name of the application whose thread this is */
    SharedTransfer(World world, String name, ServiceCalls calls, Accounts accounts, SplittableRandom random) {
        this.world = world;
        this.name = name;
        this.calls = calls;
        this.accounts = accounts;
        this.random = random;
    }

    /** Returns the numbers of the locks that another application has taken for this one's work. */
    Set<Integer> work() throws SQLException, SystemException, RollbackException {
        boolean waits = random.nextInt(4) != 0;
        List<AppProcess> others = others(waits ? 2 : 3);
        boolean worksItself = random.nextInt(5) != 0;
        boolean moves = waits && (worksItself || others.size() > 1);
        long amount = moves ? 1L + random.nextInt(20) : 0;
        if (worksItself) {
            workHere(-amount * others.size());
        }
        List<CompletableFuture<Boolean>> answers = new ArrayList<>();
        for (ServiceRequest request : requests(others, worksItself ? amount : -amount, amount)) {
            answers.add(calls.send(request, waits ? 0 : random.nextLong(LATE_NS)));
            if (waits && random.nextInt(3) != 0) {
                calls.await(answers.get(answers.size() - 1), timeoutNs());
            }
        }
        if (waits) {
            for (CompletableFuture<Boolean> answer : answers) {
                calls.await(answer, timeoutNs());
            }
        }
        if (!waits || world.plan().lockedPercent() == 0 || random.nextInt(4) != 0) {
            return Set.of();
        }
        int lock = random.nextInt(Transfers.LOCKS);
        calls.await(calls.send(new ServiceRequest(others.get(0), 0, null, lock)), timeoutNs());
        return Set.of(lock);
    }

    private long timeoutNs() {
        return 100 * MILLI + random.nextLong(2_000 * MILLI);
    }

    /** Returns at least one other application, in any order. One of them may be called twice. */
    private List<AppProcess> others(int callsMax) {
        List<AppProcess> others = new ArrayList<>(world.apps());
        others.removeIf(app -> app.name().equals(name));
        if (random.nextBoolean()) {
            Collections.reverse(others);
        }
        if (others.size() > 1 && random.nextBoolean()) {
            others.remove(0);
        }
        if (others.size() < callsMax && random.nextInt(3) == 0) {
            others.add(others.get(0));
        }
        return others;
    }

    private void workHere(long delta) throws SQLException, SystemException, RollbackException {
        Account account = accounts.open(
                world.resources().get(random.nextInt(world.resources().size())));
        if (delta == 0) {
            account.add(1);
            account.add(-1);
        } else {
            account.add(delta);
        }
    }

    /** Creates the requests: either all are sent from here, or the first application calls the second. */
    private List<ServiceRequest> requests(List<AppProcess> others, long first, long further) {
        if (others.size() == 2 && random.nextBoolean()) {
            ServiceRequest second = new ServiceRequest(others.get(1), further, null);
            return List.of(new ServiceRequest(others.get(0), first, second));
        }
        List<ServiceRequest> requests = new ArrayList<>();
        for (AppProcess other : others) {
            requests.add(new ServiceRequest(other, requests.isEmpty() ? first : further, null));
        }
        return requests;
    }
}

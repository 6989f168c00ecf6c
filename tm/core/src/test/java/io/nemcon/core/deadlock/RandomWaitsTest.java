package io.nemcon.core.deadlock;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Transactions of three processes wait for each other at random, while reports and notices are delayed and lost. The
 * graph is compared with the waits as they really were.
 */
class RandomWaitsTest {

    private static final int TRANSACTIONS = 9;
    private static final int PROCESSES = 3;
    private static final int STEP_MS = 10;

    @Test
    void everyVictimWasInARealCycleAndNoCycleLasts() {
        int victims = 0;
        for (long seed = 1; seed <= 100; seed++) {
            World world = new World(seed);
            world.run(1_500, true);
            world.run(1_500, false);

            assertThat(world.open).as("transactions in a cycle, seed %d", seed).noneMatch(World::isInCycle);
            victims += world.victims;
        }
        assertThat(victims).isGreaterThan(100);
    }

    private static final class Transaction {
        final Gtrid gtrid;
        final long connection;

        @Nullable
        Transaction blocker;

        long wait;

        Transaction(Gtrid gtrid, long connection) {
            this.gtrid = gtrid;
            this.connection = connection;
        }
    }

    private static final class World {

        private final long seed;
        private final Random random;
        private final WaitGraph graph = new WaitGraph(new KnownSessions(), 1);
        private final List<Transaction> open = new ArrayList<>();
        private final Set<Gtrid> everInCycle = new HashSet<>();
        private final long[] rounds = new long[PROCESSES];
        private final @Nullable WaitReport[] underWay = new WaitReport[PROCESSES];
        private long numbers;
        private long nowMs;
        private int victims;

        World(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            IntStream.range(0, TRANSACTIONS).forEach(connection -> open.add(begin(connection)));
        }

        /** The next transaction of a connection has the same id at the server. */
        private Transaction begin(int connection) {
            SessionId session = new SessionId(1 + connection % PROCESSES);
            return new Transaction(new Gtrid(new GroupId(7), 1, session, ++numbers), connection);
        }

        void run(int steps, boolean changing) {
            for (int step = 0; step < steps; step++) {
                nowMs += STEP_MS;
                if (changing && random.nextInt(4) == 0) {
                    change(open.get(random.nextInt(TRANSACTIONS)));
                }
                if (random.nextInt(4) == 0) {
                    exchange(random.nextInt(PROCESSES));
                }
            }
        }

        /** Begins a wait, gives one up as a lock timeout does, or ends the transaction. */
        private void change(Transaction one) {
            Transaction other = open.get(random.nextInt(TRANSACTIONS));
            if (one.blocker != null) {
                one.blocker = random.nextInt(3) == 0 ? null : one.blocker;
            } else if (other == one || random.nextBoolean()) {
                end(one);
            } else {
                one.blocker = other;
                one.wait = ++numbers;
                open.stream().filter(World::isInCycle).forEach(member -> everInCycle.add(member.gtrid));
            }
        }

        private void end(Transaction one) {
            open.set((int) one.connection, begin((int) one.connection));
            open.stream().filter(waiter -> waiter.blocker == one).forEach(waiter -> waiter.blocker = null);
        }

        static boolean isInCycle(Transaction start) {
            return Stream.iterate(start.blocker, Objects::nonNull, next -> next.blocker)
                    .limit(TRANSACTIONS)
                    .anyMatch(next -> next == start);
        }

        /** Makes a report, or delivers the one that was made earlier. */
        private void exchange(int process) {
            WaitReport report = underWay[process];
            underWay[process] = report == null ? reportOf(process) : null;
            if (report == null || isLost()) {
                return;
            }
            WaitGraph.Effects effects = graph.onReport(report, nowMs);
            for (WaitNotice.Victim victim : effects.victims()) {
                victims++;
                assertThat(everInCycle).as("seed %d", seed).contains(victim.gtrid());
            }
            effects.notices().forEach((session, notice) -> deliver((int) session.index() - 1, notice));
            deliver(process, effects.answer());
        }

        private boolean isLost() {
            return random.nextInt(5) == 0;
        }

        private void deliver(int process, WaitNotice notice) {
            if (!isLost()) {
                rounds[process] = notice.round();
                notice.victims()
                        .forEach(victim -> List.copyOf(open).stream()
                                .filter(one -> one.gtrid.equals(victim.gtrid()))
                                .forEach(this::end));
            }
        }

        private WaitReport reportOf(int process) {
            List<WaitReport.Part> parts = new ArrayList<>();
            for (Transaction one : open) {
                if (one.connection % PROCESSES == process && one.blocker != null) {
                    WaitReport.Wait wait =
                            new WaitReport.RowWait(one.wait, new ResourceName("orders"), 0, heldBy(one.blocker));
                    parts.add(new WaitReport.Part(one.gtrid, 0, false, heldBy(one), List.of(wait)));
                }
            }
            return new WaitReport(new SessionId(1 + process), rounds[process], parts);
        }

        private static List<LockHolder> heldBy(Transaction one) {
            return List.of(new LockHolder.Connection("server", one.connection));
        }
    }
}

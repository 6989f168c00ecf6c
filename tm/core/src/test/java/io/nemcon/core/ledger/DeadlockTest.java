package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.codec.ByteReader;
import io.nemcon.core.codec.ByteWriter;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.transcript.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Finds threads that would wait for each other for ever, without a search through all waiting threads each time. */
class DeadlockTest {

    private static final SessionId SESSION = new SessionId(1);

    private final List<LedgerClaim> claims = new ArrayList<>();
    private LockTable locks = new LockTable(claim -> {}, lock -> {}, (lock, leader) -> {});
    private long ids;

    private LedgerClaim claim(SessionId session, long thread, long sequence, List<LockWant> wants) {
        ids++;
        LedgerClaim claim =
                new LedgerClaim(session, ids, new LockCommand.Acquire(thread, sequence, wants, true, 0, ""), ids, ids);
        if (locks.isFree(claim)) {
            locks.grant(claim, ids, ids);
        } else {
            locks.enqueue(claim);
        }
        claims.add(claim);
        return claim;
    }

    private LedgerClaim claim(long thread, int lock) {
        return claim(SESSION, thread, 0, List.of(LockWant.exclusive(new LockName("lock " + lock))));
    }

    /** Thread i holds lock i and begins to wait for lock i + 1; the order is that in which they do. */
    private int looksOfChain(List<Integer> order) {
        order.forEach(link -> claim(link, link));
        int most = 0;
        for (int link : order) {
            if (link + 1 < order.size()) {
                Deadlock.Finding finding = Deadlock.closedBy(locks, claim(link, link + 1));
                assertThat(finding.circle()).isNull();
                most = Math.max(most, finding.looksMax());
            }
        }
        return most;
    }

    private static List<Integer> links() {
        return new ArrayList<>(IntStream.range(0, 5_000).boxed().toList());
    }

    @Test
    void newWaiterAtEndOfLongWaitChainNeedsFewSearchSteps() {
        assertThat(looksOfChain(links())).isLessThan(100);
    }

    @Test
    void newWaiterAtFrontOfLongWaitChainNeedsFewSearchSteps() {
        List<Integer> links = links();
        Collections.reverse(links);
        assertThat(looksOfChain(links)).isLessThan(100);
    }

    private int looksOf(LedgerClaim waiter) {
        Deadlock.Finding finding = Deadlock.closedBy(locks, waiter);
        assertThat(finding.circle()).isNull();
        return finding.looksMax();
    }

    private LedgerClaim waitOf(long thread) {
        return claims.stream()
                .filter(claim -> claim.thread == thread && claim.token == 0)
                .findFirst()
                .orElseThrow();
    }

    private void giveUp(LedgerClaim waiter) {
        locks.drop(List.of(waiter), ids, ids);
    }

    @Test
    void repeatedClaimInMiddleOfLongWaitChainNeedsFewSearchSteps() {
        looksOfChain(links());
        LedgerClaim middle = waitOf(2_500);
        for (int again = 0; again < 10; again++) {
            giveUp(middle);
            middle = claim(2_500, 2_501);
            assertThat(looksOf(middle)).isLessThan(100);
        }
    }

    /** Links begin to wait in any order: chains grow together, and each time the shorter one is walked along. */
    @Test
    void mergingWaitChainsInRandomOrderNeedsLinearNumberOfSearchSteps() {
        List<Integer> links = links();
        links.forEach(link -> claim(link, link));
        Collections.shuffle(links, new Random(7));
        long looks = 0;
        for (int link : links) {
            looks += link + 1 < links.size() ? looksOf(claim(link, link + 1)) : 0;
        }
        assertThat(looks).isLessThan(100L * links.size());
    }

    /** One chain behind it, two ahead, in whose order it finds its place once. */
    @Test
    void waiterAlternatingBetweenTwoLongChainsTraversesNeitherAgain() {
        looksOfChain(links());
        for (int link = 6_000; link < 9_000; link++) {
            claim(link, link);
        }
        for (int link = 8_998; link >= 6_000; link--) {
            looksOf(claim(link, link + 1));
        }
        giveUp(waitOf(2_500));
        for (int again = 0; again < 10; again++) {
            LedgerClaim waiter = claim(2_500, again % 2 == 0 ? 6_000 : 2_501);
            int looks = looksOf(waiter);
            assertThat(again < 2 ? 0 : looks).isLessThan(100);
            giveUp(waiter);
        }
    }

    @Test
    void lockHolderQueuingBehindManyReadersAndWritersNeedsFewSearchSteps() {
        LockWant shared = LockWant.shared(new LockName("lock 0"));
        for (int thread = 1; thread <= 5_000; thread++) {
            claim(SESSION, thread, 0, List.of(shared));
        }
        for (int thread = 5_001; thread <= 10_000; thread++) {
            claim(thread, thread);
            claim(20_000 + thread, thread);
            LedgerClaim writer = claim(thread, 0);
            int looks = looksOf(writer);
            assertThat(thread == 5_001 ? 0 : looks)
                    .as("looks of writer " + thread)
                    .isLessThan(100);
        }
    }

    @Test
    void longWaitChainIsTraversedOnlyOnceAfterRestart() {
        looksOfChain(links());
        restart();

        LedgerClaim middle = waitOf(2_500);
        giveUp(middle);
        looksOf(claim(2_500, 2_501));
        giveUp(claims.get(claims.size() - 1));

        assertThat(looksOf(claim(2_500, 2_501))).isLessThan(100);
    }

    @Test
    void cycleClosedAfterRestartIsDetectedRegardlessOfWaitOrder() {
        Seeds.each(50, seed -> {
            claims.clear();
            locks = new LockTable(claim -> {}, lock -> {}, (lock, leader) -> {});
            List<Integer> links = new ArrayList<>(IntStream.range(0, 12).boxed().toList());
            links.forEach(link -> claim(link, link));
            Collections.shuffle(links, new Random(seed));
            int last = links.remove(0);
            links.forEach(link -> looksOf(claim(link, (link + 1) % 12)));
            restart();

            assertThat(Deadlock.closedBy(locks, claim(last, (last + 1) % 12)).circle())
                    .contains("waits for lock");
        });
    }

    private void restart() {
        ByteWriter out = new ByteWriter(1_000);
        LocksSnapshot.write(out, locks);
        locks = new LockTable(claim -> {}, lock -> {}, (lock, leader) -> {});
        LocksSnapshot.read(new ByteReader(out.toByteArray()), locks);
        claims.replaceAll(claim -> {
            LedgerClaim restored = locks.find(claim.session, claim.number);
            return restored == null ? claim : restored;
        });
    }

    @Test
    void threadThatBlocksNobodyNeedsFewSearchStepsBehindLongQueue() {
        claim(0, 0);
        for (int thread = 1; thread < 5_000; thread++) {
            claim(thread, thread);
            assertThat(Deadlock.closedBy(locks, claim(thread, 0)).looksMax()).isLessThan(100);
        }
    }

    @Test
    void claimThatClosesLongCycleGetsDescriptionOfWholeCycle() {
        List<Integer> links = links();
        looksOfChain(links);

        String circle = Deadlock.closedBy(locks, claim(links.size() - 1, 0)).circle();

        assertThat(circle).startsWith("thread 4999 of s1 waits for lock 0, which thread 0 of s1 holds; thread 0");
        assertThat(circle.split("; ")).hasSize(links.size());
    }

    /**
     * What is told is kept with its request and a part of the state, so every word must be the same at every replica.
     */
    @Test
    void detectsSameDeadlocksWithSameMessagesAsFirstRelease() {
        int[] found = new int[2];
        Seeds.each(24, seed -> {
            claims.clear();
            locks = new LockTable(claim -> {}, lock -> {}, (lock, leader) -> {});
            Random random = new Random(seed);
            for (int i = 0; i < 700; i++) {
                step(random, found);
            }
        });
        if (Long.getLong("nemcon.seed") == null) {
            assertThat(found[0]).as("deadlocks").isGreaterThan(100);
            assertThat(found[1]).as("searches beyond the first looks").isGreaterThan(100);
        }
    }

    private void step(Random random, int[] found) {
        int dice = random.nextInt(100);
        if (random.nextInt(200) == 0) {
            restart();
        }
        if (dice < 12 && !claims.isEmpty()) {
            LedgerClaim released = claims.remove(random.nextInt(claims.size()));
            if (locks.find(released.session, released.number) == released) {
                locks.drop(List.of(released), ids, ids);
            }
        } else if (dice < 14) {
            commit(random);
        } else if (dice == 14 && random.nextInt(20) == 0) {
            locks.sessionEnded(session(random), EndReason.CLOSED, ids, ids);
        } else {
            LedgerClaim claim = claim(session(random), random.nextInt(30), random.nextInt(12) / 10, wants(random));
            if (claim.token == 0) {
                compare(claim, random, found);
            }
        }
    }

    private void compare(LedgerClaim claim, Random random, int[] found) {
        String expected = ReleasedDeadlock.closedBy(locks, claim);
        Deadlock.Finding finding = Deadlock.closedBy(locks, claim);
        assertThat(finding.circle()).isEqualTo(expected);
        found[0] += expected == null ? 0 : 1;
        found[1] += finding.looksMax() > 64 ? 1 : 0;
        if (expected != null && random.nextInt(50) > 0) { // some stay, as where one that was given up is granted
            locks.drop(List.of(claim), ids, ids);
            claims.remove(claim);
        }
    }

    /** Its locks stay with it until it is finished, which it never is. */
    private void commit(Random random) {
        List<LedgerClaim> held = claims.stream()
                .filter(claim -> claim.token != 0 && !claim.lost)
                .filter(claim -> locks.find(claim.session, claim.number) == claim)
                .toList();
        if (!held.isEmpty()) {
            LedgerClaim relied = held.get(random.nextInt(held.size()));
            Gtrid gtrid =
                    new Gtrid(StoryNames.GROUP, StoryNames.INCARNATION, relied.session, Math.max(1, relied.sequence));
            locks.committed(gtrid, List.of(relied.token), false, ids, ids);
            if (random.nextInt(4) > 0) {
                locks.retired(gtrid, ids, ids);
            }
        }
    }

    private static SessionId session(Random random) {
        return new SessionId(1 + random.nextInt(3));
    }

    private static List<LockWant> wants(Random random) {
        int first = random.nextInt(60);
        List<LockWant> wants = new ArrayList<>();
        for (int i = random.nextInt(5) == 0 ? 3 : 1; i > 0; i--) {
            LockName lock = new LockName("lock " + (first + 7 * i) % 60);
            boolean isPool = (first + 7 * i) % 60 == 0;
            wants.add(
                    isPool
                            ? new LockWant(lock, 1, 2)
                            : random.nextInt(3) == 0 ? LockWant.shared(lock) : LockWant.exclusive(lock));
        }
        return wants;
    }
}

package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.LockAnswer.ClaimState;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import io.nemcon.core.transcript.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * Checks after every entry of random logs what must always hold for locks: nobody holds what another one holds alone,
 * tokens rise, a commit under a lost lock is refused, nobody waits for what is free, and nobody waits for ever: if all
 * who do not wait let go, all others get their turn.
 */
class RandomLocksTest {

    private static final ResourceName ORDERS = new ResourceName("orders");

    @Test
    void lockInvariantsHoldForRandomLogs() {
        Set<String> seen = new TreeSet<>();
        Seeds.each(60, seed -> new Run(seed, seen).play());
        if (Long.getLong("nemcon.seed") == null) {
            assertThat(seen)
                    .as("what the random logs came across")
                    .contains(
                            "LockGranted",
                            "LockQueued",
                            "LockTaken",
                            "LockDeadlock",
                            "COMMITTED under a lock",
                            "COMMITTED as announced",
                            "ABORTED as announced",
                            "announced without its lock",
                            "taken away from a joined transaction",
                            "joined: LockGranted",
                            "joined: LockQueued",
                            "joined: Refused",
                            "ABORTED: lock lost",
                            "COMMITTING after its session's end",
                            "RESERVED",
                            "a grant after waiting");
        }
    }

    private static final class Run {
        private final Random random;
        private final Set<String> seen;
        private final List<byte[]> log = new ArrayList<>();
        private final List<SessionId> sessions = new ArrayList<>();
        private final Map<SessionId, Long> numbers = new HashMap<>();
        private final Map<SessionId, Long> sequences = new HashMap<>();
        private final Map<LockName, Long> newestToken = new HashMap<>();
        private final List<FinishedBranch> unfinished = new ArrayList<>();

        /** Whose work is seen before the decision, with the tokens that they rely on: until they are finished. */
        private final Map<Gtrid, List<Long>> announced = new LinkedHashMap<>();

        private final Set<Gtrid> undecided = new LinkedHashSet<>();

        /**
         * An undecided transaction with the session that has joined it, and the tokens that operators took away from
         * under it since.
         */
        private record Joined(Gtrid gtrid, SessionId by, Set<Long> taken) {}

        private final List<Joined> joined = new ArrayList<>();

        /** Tokens that their owners may rely on, by what was said to them and what they said. */
        private final Map<Long, Long> relied = new HashMap<>();

        /** What somebody waits for, as effects have it. */
        private final Set<LockName> wanted = new HashSet<>();

        private Ledger ledger = new Ledger();
        private long timeMs = 1_000_000;

        Run(long seed, Set<String> seen) {
            this.random = new Random(seed);
            this.seen = seen;
        }

        void play() {
            apply(new Command.FormGroup(StoryNames.GROUP, StoryNames.INCARNATION));
            apply(new Command.RaiseVersion(LedgerVersions.WITH_JOINED_LOCKS));
            for (int i = 0; i < 3; i++) {
                open();
            }
            for (int i = 0; i < 400; i++) {
                timeMs += random.nextInt(50);
                step();
                check();
                if (i % 40 == 39) {
                    everybodyGetsHisTurn();
                    ledger = LedgerScript.restored(ledger);
                }
            }
            Ledger replayed = new Ledger();
            for (int i = 0; i < log.size(); i++) {
                replayed.apply(i + 1, 1, EntryCodec.decode(log.get(i)));
            }
            assertThat(replayed.hash())
                    .as("state after a replay without snapshots")
                    .isEqualTo(ledger.hash());
        }

        private Result apply(Command command) {
            byte[] entry = EntryCodec.encode(new Entry(timeMs, List.of(command)));
            log.add(entry);
            Applied applied = ledger.apply(log.size(), 1, EntryCodec.decode(entry));
            for (Effect effect : applied.effects()) {
                if (effect instanceof Effect.LockGranted) {
                    seen.add("a grant after waiting");
                } else if (effect instanceof Effect.LockWanted change) {
                    assertThat(change.wanted() ? wanted.add(change.lock()) : wanted.remove(change.lock()))
                            .as("%s is news", change)
                            .isTrue();
                }
            }
            assertThat(wanted).containsExactlyInAnyOrderElementsOf(ledger.wantedLocks());
            return applied.results().get(0);
        }

        private void open() {
            Command opening = new Command.OpenSession(random.nextLong(), 1, SessionKind.CLIENT, "app", 10_000);
            SessionId session = ((Result.SessionOpened) apply(opening)).session();
            sessions.add(session);
            numbers.put(session, 0L);
            sequences.put(session, 0L);
        }

        private void step() {
            SessionId session = sessions.get(random.nextInt(sessions.size()));
            switch (random.nextInt(23)) {
                case 0 -> end(session);
                case 1, 2, 3 -> release(session);
                case 4 -> decide(session);
                case 5 -> announce(session);
                case 6 -> decideAnnounced();
                case 7, 8, 9 -> finish();
                case 10 -> force();
                case 11 -> {
                    timeMs += random.nextInt(2_000);
                    apply(new Command.EndLockDelays());
                }
                case 12 -> join(session);
                case 13 -> decideJoined();
                case 14, 15, 16 -> acquireJoined();
                default -> acquire(session);
            }
        }

        private void end(SessionId session) {
            if (sessions.size() > 2 || random.nextBoolean()) {
                sessions.remove(session);
                apply(new Command.EndSession(session, random.nextBoolean() ? EndReason.EXPIRED : EndReason.CLOSED, 1));
                List.copyOf(undecided).stream()
                        .filter(gtrid -> gtrid.session().equals(session))
                        .forEach(this::aborted);
                joined.removeIf(one -> one.gtrid.session().equals(session) || one.by.equals(session));
                open();
            }
        }

        private Result request(SessionId session, long number, SessionCommand body) {
            return apply(new Command.FromSession(new RequestHeader(session, number, 1, 1), body));
        }

        private void acquire(SessionId session) {
            long number = numbers.merge(session, 1L, Long::sum);
            long thread = 1L + random.nextInt(3);
            long sequence = random.nextInt(3) == 0 ? 1 + sequences.get(session) : 0;
            Set<LockWant> wants = new HashSet<>();
            for (int i = random.nextInt(4) == 0 ? 2 : 1; i > 0; i--) {
                wants.add(want());
            }
            if (wants.stream().map(LockWant::lock).distinct().count() < wants.size()
                    || wants.size() > 1 && wants.stream().anyMatch(LockWant::isSemaphore)) {
                return; // who waits for permits and holds locks may wait for ever: that is not looked for
            }
            LockCommand.Acquire acquire = new LockCommand.Acquire(
                    thread,
                    sequence,
                    List.copyOf(wants),
                    random.nextInt(5) > 0,
                    random.nextInt(8) == 0 ? 3_000 : 0,
                    "");
            Result result = request(session, number, acquire);
            seen.add(result.getClass().getSimpleName());
            assertThat(request(session, number, acquire)).as("a repeat").isEqualTo(result);
            releaseOlderWaits(session, thread, number);
        }

        /** Claims a lock for a joined transaction, as its owner or as the session that has joined it. */
        private void acquireJoined() {
            LockWant want = want();
            if (joined.isEmpty() || want.isSemaphore()) {
                return;
            }
            Joined one = joined.get(random.nextInt(joined.size()));
            boolean asOwner = random.nextInt(3) == 0;
            SessionId session = asOwner ? one.gtrid.session() : one.by;
            long number = numbers.merge(session, 1L, Long::sum);
            long thread = 1_000 * one.gtrid.session().index() + one.gtrid.sequence();
            LockCommand.Acquire acquire =
                    new LockCommand.Acquire(thread, asOwner ? one.gtrid.sequence() : 0, List.of(want), true, 0, "");
            Result result =
                    request(session, number, asOwner ? acquire : new LockCommand.AcquireJoined(one.gtrid, acquire));
            seen.add("joined: " + result.getClass().getSimpleName());
            releaseOlderWaits(session, thread, number);
        }

        private void releaseOlderWaits(SessionId session, long thread, long number) {
            for (LedgerClaim claim : ledger.locks.ofSession(session)) {
                if (claim.thread == thread && claim.token == 0 && claim.number != number) {
                    // a thread waits for one claim at a time: it had given this one up, and the group hears of it now
                    request(session, 0, new LockCommand.Release(List.of(claim.number)));
                }
            }
        }

        private LockWant want() {
            return switch (random.nextInt(7)) {
                case 0 -> new LockWant(new LockName("pool"), 1 + random.nextInt(3), 3);
                case 1, 2, 3 ->
                    LockWant.shared(
                            new LockName("abc".substring(random.nextInt(3)).substring(0, 1)));
                default ->
                    LockWant.exclusive(
                            new LockName("abc".substring(random.nextInt(3)).substring(0, 1)));
            };
        }

        private void release(SessionId session) {
            long number = 1L + random.nextInt(numbers.get(session).intValue() + 1);
            request(session, 0, new LockCommand.Release(List.of(number)));
        }

        /** Under some of what the session holds, or has held. */
        private void decide(SessionId session) {
            long sequence = sequences.merge(session, 1L, Long::sum);
            Gtrid gtrid = new Gtrid(StoryNames.GROUP, StoryNames.INCARNATION, session, sequence);
            List<Long> tokens = new ArrayList<>();
            relied.forEach((token, owner) -> {
                if (owner == session.index() && random.nextInt(3) > 0) {
                    tokens.add(token);
                }
            });
            boolean held = tokens.stream().allMatch(this::isReliable);
            List<DecidedBranch> branches =
                    random.nextInt(4) == 0 ? List.of() : List.of(new DecidedBranch(ORDERS, 1, Witness.NONE));
            Decision decision = random.nextInt(5) == 0 ? Decision.ABORT : Decision.COMMIT;
            Result.Decided decided = (Result.Decided) request(
                    session, 0, new SessionCommand.Decide(gtrid, decision, Reason.NONE, branches, List.of(), tokens));
            if (decision == Decision.COMMIT) {
                assertThat(decided.outcome()).isEqualTo(held ? Outcome.COMMITTED : Outcome.ABORTED);
                assertThat(decided.reason()).isEqualTo(held ? Reason.NONE : Reason.LOCK_LOST);
                seen.add(held ? tokens.isEmpty() ? "" : "COMMITTED under a lock" : "ABORTED: lock lost");
            }
            branches.forEach(branch -> unfinished.add(new FinishedBranch(branch.id(gtrid))));
        }

        private static final DecidedBranch SEEN = new DecidedBranch(ORDERS, 1, Witness.UNDO);

        private void announce(SessionId session) {
            Gtrid gtrid = new Gtrid(
                    StoryNames.GROUP, StoryNames.INCARNATION, session, sequences.merge(session, 1L, Long::sum));
            List<Long> tokens = new ArrayList<>();
            relied.forEach((token, owner) -> {
                if (owner == session.index() && random.nextInt(3) > 0) {
                    tokens.add(token);
                }
            });
            boolean held = tokens.stream().allMatch(this::isReliable);
            Result result = request(session, 0, new LockCommand.Announce(gtrid, List.of(SEEN), tokens));
            assertThat(result).isEqualTo(held ? new Result.Done() : new Result.NotApplicable());
            if (!held) {
                seen.add("announced without its lock");
            } else if (!tokens.isEmpty()) {
                announced.put(gtrid, tokens);
                undecided.add(gtrid);
            }
        }

        private void decideAnnounced() {
            if (undecided.isEmpty()) {
                return;
            }
            Gtrid gtrid = undecided.iterator().next();
            Decision decision = random.nextInt(3) == 0 ? Decision.ABORT : Decision.COMMIT;
            List<Long> tokens = announced.get(gtrid);
            boolean commits = decision == Decision.COMMIT && tokens.stream().allMatch(this::isReliable);
            boolean onlyRead = commits && random.nextInt(4) == 0;
            Result.Decided decided = (Result.Decided) request(
                    gtrid.session(),
                    0,
                    new SessionCommand.Decide(
                            gtrid, decision, Reason.NONE, onlyRead ? List.of() : List.of(SEEN), List.of(), tokens));
            assertThat(decided.outcome()).isEqualTo(commits ? Outcome.COMMITTED : Outcome.ABORTED);
            if (!commits) {
                aborted(gtrid);
            } else if (onlyRead) {
                undecided.remove(gtrid);
                announced.remove(gtrid);
            } else {
                undecided.remove(gtrid);
                unfinished.add(new FinishedBranch(SEEN.id(gtrid)));
                seen.add("COMMITTED as announced");
            }
        }

        /** The other session may do work that is seen before the decision, and has not announced it. */
        private void join(SessionId owner) {
            SessionId other = sessions.get(random.nextInt(sessions.size()));
            if (!other.equals(owner)) {
                Gtrid gtrid = new Gtrid(
                        StoryNames.GROUP, StoryNames.INCARNATION, owner, sequences.merge(owner, 1L, Long::sum));
                assertThat(request(other, 0, new SessionCommand.Join(gtrid))).isEqualTo(new Result.Joined(1));
                joined.add(new Joined(gtrid, other, new HashSet<>()));
            }
        }

        private void decideJoined() {
            if (!joined.isEmpty()) {
                Joined one = joined.remove(random.nextInt(joined.size()));
                Decision decision = random.nextBoolean() ? Decision.ABORT : Decision.COMMIT;
                request(
                        one.gtrid.session(),
                        0,
                        new SessionCommand.Decide(
                                one.gtrid, decision, Reason.NONE, List.of(), List.of(one.by), List.of()));
            }
        }

        private void aborted(Gtrid gtrid) {
            undecided.remove(gtrid);
            unfinished.add(new FinishedBranch(SEEN.id(gtrid)));
            seen.add("ABORTED as announced");
        }

        /** Whoever is next would see what is taken back. */
        private void checkThatNobodyHasGotWhatIsAnnounced() {
            Set<Long> there = new HashSet<>();
            ledger.locks.each(claim -> there.add(claim.token));
            announced.forEach((gtrid, tokens) -> assertThat(there)
                    .as("locks of %s, whose work may be taken back", gtrid)
                    .containsAll(tokens));
            joined.forEach(one -> assertThat(there)
                    .as("locks taken away from %s, which another session has joined", one.gtrid)
                    .containsAll(one.taken));
        }

        /** Whether its claim is there and was not given up, by the ledger's own list of claims. */
        private boolean isReliable(long token) {
            List<LedgerClaim> found = new ArrayList<>();
            ledger.locks.each(claim -> {
                if (claim.token == token && !claim.lost) {
                    found.add(claim);
                }
            });
            return !found.isEmpty();
        }

        private void finish() {
            if (!unfinished.isEmpty()) {
                FinishedBranch branch = unfinished.remove(random.nextInt(unfinished.size()));
                announced.remove(branch.branch().gtrid());
                request(sessions.get(0), 0, new SessionCommand.Finished(List.of(branch)));
            }
        }

        private void force() {
            LockName name = want().lock();
            Lock lock = ledger.locks.find(name);
            for (LedgerClaim holder : lock == null ? List.<LedgerClaim>of() : lock.holders()) {
                for (Joined one : joined) {
                    boolean its = holder.sequence == 0 || holder.sequence == one.gtrid.sequence();
                    boolean ofOwner = holder.joined == null && its && holder.session.equals(one.gtrid.session());
                    if (!holder.lost && (ofOwner || one.gtrid.equals(holder.joined))) {
                        one.taken.add(holder.token);
                        seen.add("taken away from a joined transaction");
                    }
                }
            }
            apply(new Command.FromOperator("ann", "it hangs", new OperatorCommand.ReleaseLock(name, Long.MAX_VALUE)));
        }

        private void check() {
            checkThatNobodyHasGotWhatIsAnnounced();
            List<LedgerClaim> claims = new ArrayList<>();
            ledger.locks.each(claims::add);
            for (LedgerClaim claim : claims) {
                if (claim.token != 0) {
                    relied.put(claim.token, claim.session.index());
                    claim.wants.forEach(want -> newestToken.merge(want.lock(), claim.token, Math::max));
                } else {
                    assertThat(ledger.locks.isFree(claim))
                            .as("waits for what is free")
                            .isFalse();
                }
                if (claim.joined != null && !claim.lost) {
                    assertThat(ledger.outcome(claim.joined))
                            .as("transaction of a joined session's claim")
                            .isEqualTo(Outcome.PENDING);
                }
                if (claim.state() == ClaimState.RESERVED) {
                    seen.add("RESERVED");
                }
                if (claim.state() == ClaimState.COMMITTING && !ledger.isAlive(claim.session)) {
                    seen.add("COMMITTING after its session's end");
                }
                assertThat(claim.lost && claim.committing.isEmpty() && claim.reservedUntilMs == 0)
                        .as("a claim that nobody needs any more")
                        .isFalse();
            }
            for (String name : List.of("a", "b", "c", "pool")) {
                checkHolders(ledger.locks.find(new LockName(name)));
            }
        }

        /** By a rule of its own: two may hold one lock if both share it, or if a thread has it twice. */
        private static void checkHolders(Lock lock) {
            if (lock == null) {
                return;
            }
            if (lock.capacity != LockWant.WHOLE) {
                long permits = lock.holders().stream()
                        .mapToLong(holder -> lock.wantOf(holder).permits())
                        .sum();
                assertThat(permits).isLessThanOrEqualTo(lock.capacity);
                return;
            }
            for (LedgerClaim one : lock.holders()) {
                for (LedgerClaim other : lock.holders()) {
                    boolean bothShare = lock.wantOf(one).permits() == 1
                            && lock.wantOf(other).permits() == 1;
                    boolean oneThread = one.session.equals(other.session) && one.thread == other.thread;
                    assertThat(one == other || bothShare || oneThread)
                            .as(
                                    "%s held by %s:%s and %s:%s",
                                    lock.name, one.session, one.number, other.session, other.number)
                            .isTrue();
                }
            }
            for (int i = 1; i < lock.holders().size(); i++) {
                assertThat(lock.holders().get(i).token)
                        .isGreaterThan(lock.holders().get(i - 1).token);
            }
        }

        private static String story(Ledger ledger) {
            StringBuilder story = new StringBuilder();
            ledger.locks.each(claim -> story.append(claim.session)
                    .append('/')
                    .append(claim.thread)
                    .append(' ')
                    .append(claim.state())
                    .append(' ')
                    .append(claim.wants)
                    .append(" of tx ")
                    .append(claim.sequence)
                    .append('\n'));
            return story.toString();
        }

        /** On a copy: whoever does not wait lets go of all it has, again and again, until nobody waits. */
        private void everybodyGetsHisTurn() {
            Ledger copy = LedgerSnapshot.read(LedgerSnapshot.write(ledger));
            long index = copy.index();
            for (int round = 0; copy.locks.size() > 0; round++) {
                assertThat(round)
                        .as("rounds until nobody waits: %s", story(copy))
                        .isLessThan(200);
                List<Command> commands = new ArrayList<>();
                for (Gtrid gtrid : undecided) {
                    RequestHeader header = new RequestHeader(gtrid.session(), 0, 1, 1);
                    commands.add(new Command.FromSession(
                            header, new SessionCommand.Decide(gtrid, Decision.ABORT, Reason.NONE, List.of())));
                    commands.add(new Command.FromSession(
                            header, new SessionCommand.Finished(List.of(new FinishedBranch(SEEN.id(gtrid))))));
                }
                for (Joined one : joined) {
                    commands.add(new Command.FromSession(
                            new RequestHeader(one.gtrid.session(), 0, 1, 1),
                            new SessionCommand.Decide(one.gtrid, Decision.ABORT, Reason.NONE, List.of())));
                }
                unfinished.forEach(branch -> commands.add(new Command.FromSession(
                        new RequestHeader(sessions.get(0), 0, 1, 1), new SessionCommand.Finished(List.of(branch)))));
                commands.add(new Command.EndLockDelays());
                Map<String, LedgerClaim> waiting = new HashMap<>();
                copy.locks.each(claim -> {
                    if (claim.token == 0) {
                        waiting.merge(
                                claim.session + "/" + claim.thread,
                                claim,
                                (one, other) -> one.ticket > other.ticket ? one : other);
                    }
                });
                copy.locks.each(claim -> {
                    boolean semaphoreOnly = claim.wants.stream().allMatch(LockWant::isSemaphore);
                    LedgerClaim waitsFor = waiting.get(claim.session + "/" + claim.thread);
                    boolean givenUp = claim.token == 0 && claim != waitsFor; // a thread waits for one claim at a time
                    if (semaphoreOnly || waitsFor == null || givenUp) {
                        commands.add(new Command.FromSession(
                                new RequestHeader(claim.session, 0, 1, 1),
                                new LockCommand.Release(List.of(claim.number))));
                    }
                });
                copy.apply(++index, 1, new Entry(timeMs + 1_000_000, commands));
            }
        }
    }
}

package io.nemcon.core.ledger;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Outcome;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.RegistryQuery;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Topics;
import io.nemcon.core.protocol.Witness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All that a client may ask, by a seed, as no client of ours would: in any order, for others' sessions, with numbers
 * from the edges. Small pools of ids make them meet.
 */
final class HostileRequests {

    private static final List<ResourceName> RESOURCES = List.of(new ResourceName("orders"), new ResourceName("stock"));
    private static final List<String> TEXTS = List.of(
            "",
            " ",
            "a ",
            "order",
            "order ",
            "election/",
            "election/a ",
            "service/",
            "\u0000",
            "\uffff",
            "x".repeat(250));

    private final Random random;
    private final List<SessionId> sessions = new ArrayList<>(List.of(new SessionId(1), new SessionId(Long.MAX_VALUE)));
    private final List<Long> numbers = new ArrayList<>(
            List.of(0L, 1L, 2L, 3L, 4L, 5L, 6L, -1L, Long.MAX_VALUE, Long.MAX_VALUE - 1, Long.MIN_VALUE));

    HostileRequests(long seed) {
        random = new Random(seed);
    }

    /** Of the request that is being made. */
    private SessionId sender = sessions.get(0);

    /** Ids and tokens of the answer are asked about from now on. */
    void learn(Result result) {
        if (result instanceof Result.SessionOpened opened) {
            sessions.add(opened.session());
        } else if (result instanceof Result.LockGranted granted) {
            numbers.add(granted.token());
        } else if (result instanceof Result.IncidentOpened opened) {
            numbers.add(opened.incident());
        }
    }

    Command command() {
        return switch (random.nextInt(60)) {
            case 0, 1 ->
                new Command.OpenSession(
                        random.nextInt(8),
                        1,
                        any(SessionKind.values()),
                        any(TEXTS.subList(0, 9)),
                        any(10_000, 100, 5, -1));
            case 2 ->
                random.nextInt(3) == 0
                        ? new Command.EndSession(session(), EndReason.CLOSED, number())
                        : new Command.FromOperator("ann", "why", operatorCommand());
            case 3, 4, 5 -> new Command.FromOperator("ann", "why", operatorCommand());
            default -> {
                sender = session();
                yield new Command.FromSession(header(), sessionCommand());
            }
        };
    }

    private RequestHeader header() {
        boolean far = random.nextInt(500) == 0;
        return new RequestHeader(
                sender,
                random.nextInt(9) == 0 ? number() : random.nextInt(100_000),
                far ? number() : 0,
                far ? number() : random.nextInt(4));
    }

    private OperatorCommand operatorCommand() {
        return switch (random.nextInt(5)) {
            case 0 -> new OperatorCommand.Resolve(gtrid(), any(Decision.values()));
            case 4 -> new OperatorCommand.Note("backup save", any(TEXTS), random.nextBoolean(), any(TEXTS));
            case 1 -> new OperatorCommand.CloseIncident(number());
            case 2 -> new OperatorCommand.ReleaseLock(lock(), number());
            default -> new OperatorCommand.RemoveResource(any(RESOURCES), random.nextBoolean());
        };
    }

    private SessionCommand sessionCommand() {
        return switch (random.nextInt(20)) {
            case 18, 19 -> deciderCommand();
            case 17 -> new LockCommand.Announce(gtrid(), list(3, this::branch), list(2, this::number));
            case 16 -> new SessionCommand.Recognize(any(RESOURCES), any("one", "two"), any("", "one", " "));
            case 0, 1, 2 ->
                new SessionCommand.Decide(
                        gtrid(),
                        any(Decision.values()),
                        any(Reason.values()),
                        list(3, this::branch),
                        random.nextInt(4) == 0 ? list(2, this::session) : List.of(),
                        random.nextInt(3) == 0 ? list(2, this::number) : List.of());
            case 3 -> new SessionCommand.Join(gtrid());
            case 4, 5 -> new SessionCommand.Finished(list(4, () -> new FinishedBranch(branch().id(gtrid()))));
            case 6 -> new SessionCommand.RegisterAgent(any(RESOURCES), number());
            case 7 ->
                random.nextBoolean()
                        ? new SessionCommand.UnregisterAgent(any(RESOURCES), number())
                        : new SessionCommand.Scanned(any(RESOURCES), number());
            case 8 ->
                new SessionCommand.OpenIncident(any(IncidentKind.values()), any(RESOURCES), branchText(), any(TEXTS));
            case 9, 10, 11 ->
                new LockCommand.Acquire(
                        random.nextInt(5),
                        random.nextInt(3) == 0 ? number() : 0,
                        wants(),
                        random.nextInt(5) > 0,
                        any(0, 0, 1, 3_600_000),
                        any(TEXTS));
            case 12 ->
                random.nextInt(4) == 0
                        ? random.nextBoolean()
                                ? new LockCommand.AskBack(lock())
                                : new LockCommand.Reserve(random.nextInt(2_000), random.nextInt(100_000))
                        : new LockCommand.Release(
                                list(20, () -> random.nextBoolean() ? number() : random.nextInt(2_000)));
            default -> registryCommand();
        };
    }

    private DeciderCommand deciderCommand() {
        return switch (random.nextInt(9)) {
            case 7 -> new DeciderCommand.Reached(any(RESOURCES), any(-1L, 0L, 1L, 2L), any(-1L, 0L, 7L));
            case 6 -> new DeciderCommand.Unreported(any(RESOURCES), gtrid().session(), list(2, this::branch));
            case 0 ->
                new DeciderCommand.DecidesIn(
                        list(3, () -> any(RESOURCES)), random.nextBoolean() ? 0 : any(1L, 7L, 40L, Long.MAX_VALUE));
            case 1 -> new DeciderCommand.Settle(any(RESOURCES), list(4, this::gtrid));
            case 2 -> new DeciderCommand.Settled(any(RESOURCES), list(3, this::gtrid), list(3, this::gtrid));
            case 5 -> new DeciderCommand.Admitted(any(RESOURCES), any(-1L, 1L, 2L, 3L), any(-1L, 0L, 1L, 7L));
            case 3 -> new DeciderCommand.DecidesNoMore(any(RESOURCES));
            case 4 -> {
                List<Gtrid> gtrids = list(5, this::gtrid);
                yield new DeciderCommand.Settle(
                        any(RESOURCES),
                        gtrids,
                        gtrids.stream()
                                .map(gtrid -> any(DeciderTag.UNKNOWN, DeciderTag.GROUP, DeciderTag.of(any(RESOURCES))))
                                .toList());
            }
            default ->
                new DeciderCommand.Committed(
                        list(3, () -> new DeciderCommand.CommittedThere(gtrid(), list(3, this::branch))),
                        list(2, this::branch));
        };
    }

    private String branchText() {
        BranchId branch = branch().id(gtrid());
        return random.nextBoolean() ? branch.toString() : any(TEXTS);
    }

    private RegistryCommand registryCommand() {
        InstanceKey key = new InstanceKey(new ServiceName(any("a", "a b", "b")), any("1", "2", " 3 "));
        return switch (random.nextInt(5)) {
            case 0 -> new RegistryCommand.Deregister(key, number());
            case 1 -> new RegistryCommand.SetHealth(key, any(Health.values()), number());
            case 2 -> new RegistryCommand.Renew(key, number());
            default -> {
                Life life = any(Life.values());
                yield new RegistryCommand.Register(
                        new Instance(
                                key,
                                "host:1",
                                random.nextInt(3),
                                "",
                                List.of("", " "),
                                Map.of("", ""),
                                any(Health.values()),
                                life,
                                life == Life.TTL ? any(1_000, Instance.TTL_MS_MAX) : 0),
                        number());
            }
        };
    }

    /** Any question, also with texts that are no names. */
    Query query() {
        int limit = any(1, 2, Query.PAGE_ROWS_MAX);
        return switch (random.nextInt(24)) {
            case 22 -> new DeciderQuery.ReportsOwed(any(RESOURCES));
            case 23 -> new DeciderQuery.ReportsAwaited(any(RESOURCES));
            case 19 -> new Query.Audit(number(), limit, any(TEXTS), any(TEXTS), number());
            case 20 -> new DeciderQuery.ToSettle(any(RESOURCES));
            case 21 -> new DeciderQuery.DecidersOf(gtrid());
            case 17 -> new LockQuery.Awaited(any(TEXTS), any(TEXTS), limit);
            case 18 ->
                new Query.Search(
                        number(), limit, random.nextBoolean() ? null : Outcome.PENDING, any(TEXTS), any(TEXTS));
            case 0 -> new Query.Outcomes(list(4, this::gtrid));
            case 1 -> new Query.Unfinished(any(RESOURCES));
            case 2 -> new Query.Sessions();
            case 3 -> new Query.Incidents(number(), limit, random.nextBoolean());
            case 4 -> new Query.Incident(number());
            case 5 -> new Query.Transactions(number(), limit);
            case 6 -> new Query.Transaction(gtrid());
            case 7 -> new Query.Resources(random.nextBoolean() ? null : any(RESOURCES), limit);
            case 8 -> new Query.Resource(any(RESOURCES));
            case 9 -> new Query.Rehearse(new Command.FromOperator("ann", "why", operatorCommand()));
            case 10 -> new Query.Standing(any(RESOURCES));
            case 11 -> new Query.Status();
            case 12 -> new LockQuery.Claims(session(), list(4, this::number));
            case 13 -> new RegistryQuery.Services(any(TEXTS), any(TEXTS), limit);
            case 14 -> new RegistryQuery.Instances(new ServiceName("a"), any(TEXTS), limit);
            case 15 -> new RegistryQuery.InstancesAgain(new ServiceName("a"), StoryNames.INCARNATION, number());
            default -> new LockQuery.Locks(any(TEXTS), any(TEXTS), limit);
        };
    }

    Topics topics() {
        return new Topics(any(TEXTS), random.nextBoolean());
    }

    private List<LockWant> wants() {
        List<LockWant> wants = new ArrayList<>();
        for (LockName lock : Stream.generate(this::lock)
                .limit(1 + random.nextInt(3))
                .distinct()
                .toList()) {
            wants.add(
                    switch (random.nextInt(5)) {
                        case 0 -> LockWant.shared(lock);
                        case 1 -> new LockWant(lock, any(1, 2, 7), any(7, Integer.MAX_VALUE - 1));
                        default -> LockWant.exclusive(lock);
                    });
        }
        return wants;
    }

    private LockName lock() {
        return new LockName(any("order", "order 1", "election/a", "election/b", "z"));
    }

    private DecidedBranch branch() {
        return new DecidedBranch(
                any(RESOURCES),
                any(0, 1, -1, Integer.MAX_VALUE),
                any(Witness.NONE, new Witness("731"), new Witness("-1")));
    }

    private Gtrid gtrid() {
        GroupId group = random.nextInt(20) == 0 ? new GroupId(99) : StoryNames.GROUP;
        int incarnation = random.nextInt(20) == 0 ? any(0, -1, 2, 9) : StoryNames.INCARNATION;
        long sequence = random.nextInt(30) == 0 ? Long.MAX_VALUE : 1 + random.nextInt(40);
        return new Gtrid(group, incarnation, random.nextBoolean() ? sender : session(), sequence);
    }

    private SessionId session() {
        return sessions.get(
                random.nextInt(10) == 0
                        ? random.nextInt(sessions.size())
                        : sessions.size() - 1 - random.nextInt(Math.min(4, sessions.size())));
    }

    private long number() {
        return numbers.get(
                random.nextBoolean()
                        ? random.nextInt(numbers.size())
                        : numbers.size() - 1 - random.nextInt(Math.min(6, numbers.size())));
    }

    private <T> List<T> list(int longest, Supplier<T> element) {
        return Stream.generate(element).limit(random.nextInt(longest + 1)).toList();
    }

    private <T> T any(List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    @SafeVarargs
    private <T> T any(T... of) {
        return of[random.nextInt(of.length)];
    }
}

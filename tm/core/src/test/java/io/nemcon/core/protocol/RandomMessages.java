package io.nemcon.core.protocol;

import io.nemcon.core.calls.JoinSecret;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer.Clearance;
import io.nemcon.core.protocol.Answer.PrimaryAnswer;
import io.nemcon.core.protocol.OperatorCommand.RestoreScope;
import io.nemcon.core.protocol.Query.RestoreQuery;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Any command, result, query or answer, with values from the edges too, by a seed. */
final class RandomMessages {

    private static final EndReason[] END_REASONS = {
        EndReason.CLOSED, EndReason.EXPIRED, EndReason.RESTARTED, EndReason.OPERATOR
    };

    private final Random random;

    RandomMessages(long seed) {
        random = new Random(seed);
    }

    Command command() {
        return switch (random.nextInt(20)) {
            case 9 -> new Command.EndLockDelays();
            case 10 -> new Command.ExpireInstances();
            case 11 -> new Command.RaiseVersion(random.nextInt(Integer.MAX_VALUE));
            case 12 -> updateForeign();
            case 0 -> new Command.FormGroup(group(), random.nextInt());
            case 1 -> new Command.LeaderStarted();
            case 2 ->
                new Command.OpenSession(number(), number(), any(SessionKind.values()), text(128), random.nextInt());
            case 3 -> new Command.EndSession(session(), any(END_REASONS), number());
            case 4 -> new Command.ForgetExpired(number());
            case 5 -> new Command.NoteHash();
            case 6 -> new Command.CompareHash(number(), number());
            case 7, 8 -> operatorCommand();
            default ->
                new Command.FromSession(new RequestHeader(session(), number(), number(), number()), sessionCommand());
        };
    }

    private Command.FromOperator operatorCommand() {
        OperatorCommand body = switch (random.nextInt(8)) {
            case 7 -> new OperatorCommand.ChooseOnLoss(resource(), random.nextBoolean());
            case 6 -> new OperatorCommand.BindResource(resource(), number());
            case 5 -> new OperatorCommand.DeclareRestore(number(), any(RestoreScope.values()));
            case 4 -> new OperatorCommand.Note("x" + text(49), text(300), random.nextBoolean(), text(500));
            case 0 -> new OperatorCommand.Resolve(gtrid(), any(Decision.values()));
            case 1 -> new OperatorCommand.ReleaseLock(lock(), number());
            case 2 -> new OperatorCommand.RemoveResource(resource(), random.nextBoolean());
            default -> new OperatorCommand.CloseIncident(number());
        };
        return new Command.FromOperator(line(100), line(500), body);
    }

    private SessionCommand sessionCommand() {
        return switch (random.nextInt(20)) {
            case 18, 19 -> deciderCommand();
            case 17 -> new LockCommand.Announce(gtrid(), list(5, this::decided), list(5, this::number));
            case 9 -> lockedDecide();
            case 10 -> random.nextBoolean() ? acquire() : acquireJoined();
            case 11 -> new LockCommand.Release(list(5, this::number));
            case 12 ->
                random.nextBoolean()
                        ? new LockCommand.AskBack(lock())
                        : new LockCommand.Reserve(number(), random.nextInt(Integer.MAX_VALUE));
            case 13, 14, 15 -> registryCommand();
            case 0, 1 ->
                new SessionCommand.Decide(
                        gtrid(), any(Decision.values()), any(Reason.values()), list(5, this::decided));
            case 7 ->
                new SessionCommand.Decide(
                        gtrid(),
                        any(Decision.values()),
                        any(Reason.values()),
                        list(5, this::decided),
                        list(4, this::session));
            case 8 ->
                random.nextInt(3) == 0
                        ? new SessionCommand.DescribeService(number(), random.nextBoolean(), list(5, random::nextInt))
                        : new SessionCommand.Join(
                                gtrid(), random.nextBoolean() ? JoinSecret.NO_KEY : random.nextLong());
            case 2 -> new SessionCommand.Finished(list(5, () -> new FinishedBranch(branch())));
            case 3 -> new SessionCommand.RegisterAgent(resource(), number());
            case 4 -> new SessionCommand.UnregisterAgent(resource(), number());
            case 5 -> new SessionCommand.Scanned(resource(), number());
            case 16 -> new SessionCommand.Recognize(resource(), "d" + text(199), text(200));
            default -> new SessionCommand.OpenIncident(any(IncidentKind.values()), resource(), text(400), text(1_000));
        };
    }

    private PrimaryAnswer.Counter counter() {
        return new PrimaryAnswer.Counter(session(), random.nextLong(), number(), random.nextLong(), number(), number());
    }

    private DeciderCommand deciderCommand() {
        return switch (random.nextInt(12)) {
            case 11 -> new DeciderCommand.Moved(resource(), "d" + text(199), number());
            case 10 -> new DeciderCommand.Counted(resource(), counter(), random.nextBoolean(), list(4, this::number));
            case 9 ->
                new DeciderCommand.ServerFound(
                        resource(), "s" + text(199), number(), any(DeciderCommand.ServerFound.Kind.values()));
            case 7 -> new DeciderCommand.Reached(resource(), number(), number());
            case 6 -> new DeciderCommand.Unreported(resource(), session(), list(3, this::decided));
            case 0 -> new DeciderCommand.DecidesIn(list(5, this::resource), number());
            case 1 -> new DeciderCommand.Settle(resource(), list(5, this::gtrid));
            case 2 -> new DeciderCommand.Settled(resource(), list(5, this::gtrid), list(5, this::gtrid));
            case 5 -> new DeciderCommand.Admitted(resource(), number(), number());
            case 3 -> new DeciderCommand.DecidesNoMore(resource());
            case 4 -> {
                List<Gtrid> gtrids = list(5, this::gtrid);
                yield new DeciderCommand.Settle(
                        resource(),
                        gtrids,
                        gtrids.stream()
                                .map(gtrid -> new DeciderTag(random.nextInt()))
                                .toList());
            }
            default ->
                new DeciderCommand.Committed(
                        list(5, () -> new DeciderCommand.CommittedThere(gtrid(), list(3, this::decided))),
                        list(5, this::decided));
        };
    }

    private SessionCommand lockedDecide() {
        List<Long> tokens = list(5, this::number);
        return new SessionCommand.Decide(
                gtrid(),
                any(Decision.values()),
                any(Reason.values()),
                list(5, this::decided),
                list(4, this::session),
                tokens.isEmpty() ? List.of(7L) : tokens);
    }

    private LockCommand.Acquire acquire() {
        List<LockWant> wants = list(5, this::want).stream()
                .collect(Collectors.toMap(LockWant::lock, want -> want, (one, same) -> one))
                .values()
                .stream()
                .toList();
        return new LockCommand.Acquire(
                number(),
                number(),
                wants.isEmpty() ? List.of(want()) : wants,
                random.nextBoolean(),
                random.nextInt(LockCommand.Acquire.DELAY_MS_MAX),
                text(1_000));
    }

    private LockCommand.AcquireJoined acquireJoined() {
        LockCommand.Acquire any = acquire();
        return new LockCommand.AcquireJoined(
                gtrid(), new LockCommand.Acquire(any.thread(), 0, any.wants(), any.waits(), 0, any.note()));
    }

    private LockWant want() {
        return switch (random.nextInt(3)) {
            case 0 -> LockWant.exclusive(lock());
            case 1 -> LockWant.shared(lock());
            default -> new LockWant(lock(), 1 + random.nextInt(5), 5 + random.nextInt(5));
        };
    }

    private LockName lock() {
        return new LockName(line(200).strip());
    }

    private LockAnswer.Claimant claimant() {
        return new LockAnswer.Claimant(
                session(),
                text(128),
                random.nextInt(),
                number(),
                number(),
                any(LockAnswer.ClaimState.values()),
                count(),
                number(),
                number(),
                text(1_000));
    }

    private RegistryCommand registryCommand() {
        return switch (random.nextInt(5)) {
            case 0 -> new RegistryCommand.Deregister(key(), number());
            case 1 -> new RegistryCommand.SetHealth(key(), any(Health.values()), number());
            case 2 -> new RegistryCommand.Renew(key(), number());
            default -> new RegistryCommand.Register(instance(), number());
        };
    }

    private InstanceKey key() {
        return new InstanceKey(new ServiceName(resource().value()), line(200));
    }

    private Instance instance() {
        Life life = any(Life.values());
        Map<String, String> metadata = new HashMap<>();
        for (int i = random.nextInt(5); i > 0; i--) {
            metadata.put(line(40), line(200));
        }
        return new Instance(
                key(),
                line(300),
                random.nextInt(Instance.WEIGHT_MAX + 1),
                line(100),
                list(4, () -> line(100)),
                metadata,
                any(Health.values()),
                life,
                life == Life.TTL ? Instance.TTL_MS_MIN + random.nextInt(1_000_000) : 0);
    }

    private RegisteredInstance registered() {
        return new RegisteredInstance(instance(), session(), random.nextBoolean(), number(), number());
    }

    Change change() {
        return switch (random.nextInt(3)) {
            case 0 -> new Change.InstanceChanged(registered());
            case 1 -> new Change.LeaderChanged(lock(), text(128), text(1_000), number());
            default -> new Change.InstanceRemoved(key(), any(Removal.values()));
        };
    }

    Result result() {
        return switch (random.nextInt(18)) {
            case 16 -> new Result.Outcomes(list(5, () -> any(Outcome.values())));
            case 17 -> new Result.Suspended(resource());
            case 15 -> new Result.OtherDatabase(text(200), text(128));
            case 11 -> new Result.LockGranted(number());
            case 12 -> new Result.LockQueued();
            case 13 -> new Result.LockTaken();
            case 14 -> new Result.LockDeadlock(text(300));
            case 9 -> new Result.Joined(count());
            case 10 -> new Result.JoinsDiffer(list(4, this::session));
            case 0 -> new Result.Done();
            case 1 -> new Result.NotApplicable();
            case 2 -> new Result.SessionOpened(session());
            case 3 -> new Result.SessionEnded(session());
            case 4 -> new Result.Decided(any(Outcome.values()), any(Reason.values()));
            case 5 -> new Result.AgentRegistered(random.nextBoolean());
            case 6 -> new Result.IncidentOpened(number());
            case 7 -> new Result.Duplicate();
            default -> new Result.Refused(text(300));
        };
    }

    JoinedVote vote() {
        return new JoinedVote(session(), gtrid(), any(Vote.values()), list(5, this::decided), text(300));
    }

    Query query() {
        return switch (random.nextInt(35)) {
            case 34 -> new RestoreQuery.Marker(resource(), gtrid(), random.nextInt());
            case 33 -> new RestoreQuery.OnLoss(resource());
            case 32 -> new Query.JoinKeys();
            case 31 -> new DeciderQuery.Counters(resource());
            case 29 -> new DeciderQuery.Servers(resource(), random.nextBoolean() ? null : session());
            case 30 -> new DeciderQuery.Aliases();
            case 27 -> new RestoreQuery.UnfinishedWhileHeld(resource());
            case 28 ->
                new RestoreQuery.MayCommit(resource(), list(4, () -> decided().id(gtrid())));
            case 25 -> new Query.Group();
            case 26 -> new Query.Agents(session(), list(4, this::resource));
            case 24 -> new DeciderQuery.LogPosition(resource());
            case 22 -> new DeciderQuery.ReportsOwed(resource());
            case 23 -> new DeciderQuery.ReportsAwaited(resource());
            case 19 -> new LockQuery.Awaited(text(200), text(200), page());
            case 20 ->
                new Query.Search(
                        number(), page(), random.nextBoolean() ? null : any(Outcome.values()), text(200), text(200));
            case 21 -> new Query.Audit(number(), page(), text(100), text(50), number());
            case 17 -> new DeciderQuery.ToSettle(resource());
            case 18 -> new DeciderQuery.DecidersOf(gtrid());
            case 12 -> new LockQuery.Locks(text(200), text(200), page());
            case 13 -> new LockQuery.Claims(session(), list(5, this::number));
            case 14 -> new RegistryQuery.Services(text(200), text(200), page());
            case 15 -> new RegistryQuery.Instances(key().service(), text(200), page());
            case 16 -> new RegistryQuery.InstancesAgain(key().service(), random.nextInt(), number());
            case 10 -> new Query.Standing(resource());
            case 0 -> new Query.Outcomes(list(6, this::gtrid));
            case 1 -> new Query.Unfinished(resource());
            case 2 -> new Query.Sessions();
            case 3 -> new Query.Incidents(number(), page(), random.nextBoolean());
            case 4 -> new Query.Incident(number());
            case 5 -> new Query.Transactions(number(), page());
            case 6 -> new Query.Transaction(gtrid());
            case 7 -> new Query.Resources(random.nextBoolean() ? null : resource(), page());
            case 8 -> new Query.Resource(resource());
            case 9 -> new Query.Rehearse(operatorCommand());
            default -> new Query.Status();
        };
    }

    Answer answer() {
        return switch (random.nextInt(27)) {
            case 26 -> new Answer.Marker(decided().witness());
            case 25 -> new Answer.OnLoss(random.nextBoolean(), random.nextBoolean());
            case 24 -> new Answer.JoinKeys(random.nextBoolean());
            case 23 ->
                new PrimaryAnswer.Counters(
                        random.nextBoolean(), list(3, this::counter), list(3, this::counter), number());
            case 21 ->
                new PrimaryAnswer.Servers(
                        random.nextBoolean(),
                        number(),
                        list(
                                4,
                                () -> new PrimaryAnswer.Server(
                                        number(), any(PrimaryAnswer.Role.values()), text(200), text(200), number())),
                        random.nextInt(100),
                        any(PrimaryAnswer.Duty.values()));
            case 22 -> new PrimaryAnswer.Aliases(list(4, () -> new PrimaryAnswer.Alias(resource(), resource())));
            case 20 -> new Answer.Clearances(list(6, () -> any(Clearance.values())));
            case 18 -> new Answer.Group(gtrid().group(), random.nextInt());
            case 19 ->
                new Answer.Agents(list(
                        4,
                        () -> new Answer.AgentState(
                                random.nextBoolean(),
                                random.nextBoolean(),
                                random.nextBoolean(),
                                new Answer.Standing(number(), number()))));
            case 17 -> new Answer.LogPosition(number(), number());
            case 16 -> new Answer.Audit(random.nextBoolean(), list(4, this::auditRow), random.nextBoolean());
            case 15 -> new Answer.Deciders(list(4, this::resource), list(4, this::resource));
            case 14 -> new RegistryAnswer.SameInstances();
            case 10 ->
                new LockAnswer.Locks(
                        list(
                                3,
                                () -> new LockAnswer.LockInfo(
                                        lock(),
                                        count(),
                                        count(),
                                        list(3, this::claimant),
                                        count(),
                                        list(3, this::claimant))),
                        random.nextBoolean());
            case 11 ->
                new LockAnswer.Claims(list(
                        4, () -> new LockAnswer.ClaimInfo(number(), any(LockAnswer.ClaimState.values()), number())));
            case 12 ->
                new RegistryAnswer.Services(
                        list(4, () -> new RegistryAnswer.ServiceInfo(key().service(), count(), count(), count())),
                        random.nextBoolean());
            case 13 ->
                new RegistryAnswer.Instances(
                        random.nextInt(), number(), list(3, this::registered), random.nextBoolean());
            case 9 -> new Answer.Standing(number(), number());
            case 0 ->
                new Answer.Outcomes(list(
                        6,
                        () -> new Answer.OutcomeOf(
                                gtrid(), any(Outcome.values()), any(Reason.values()), random.nextBoolean())));
            case 1 ->
                new Answer.Unfinished(
                        number(),
                        random.nextBoolean(),
                        list(
                                6,
                                () -> new Answer.UnfinishedBranch(
                                        branch(), any(Decision.values()), witness(), random.nextBoolean(), number())));
            case 2 ->
                new Answer.Sessions(list(
                        6,
                        () -> new Answer.SessionInfo(
                                session(), any(SessionKind.values()), text(128), random.nextInt(), number())));
            case 3 -> new Answer.Incidents(list(6, this::incident), random.nextBoolean());
            case 4 -> new Answer.Transactions(list(6, this::transaction), random.nextBoolean());
            case 5 ->
                new Answer.TransactionDetail(
                        transaction(),
                        list(4, this::decided),
                        list(3, () -> new Answer.JoinedSession(session(), text(128), random.nextBoolean())),
                        random.nextBoolean()
                                ? null
                                : new Answer.Resolution(any(Decision.values()), text(100), text(500), number()),
                        list(3, this::incident));
            case 6 -> new Answer.Resources(list(4, this::resourceRow), random.nextBoolean());
            case 7 -> new Answer.Rehearsed(text(300));
            default ->
                new Answer.Status(
                        group(),
                        random.nextInt(),
                        number(),
                        number(),
                        count(),
                        count(),
                        number(),
                        count(),
                        list(4, () -> new Answer.ResourceInfo(resource(), list(3, this::session), number(), count())));
        };
    }

    private Answer.AuditRow auditRow() {
        return new Answer.AuditRow(
                number(),
                number(),
                number(),
                count(),
                text(100),
                text(500),
                text(50),
                text(300),
                random.nextBoolean(),
                text(600));
    }

    private Answer.IncidentInfo incident() {
        return new Answer.IncidentInfo(
                number(),
                any(IncidentKind.values()),
                resource(),
                text(400),
                text(1_000),
                number(),
                number(),
                count(),
                random.nextBoolean() ? null : new Answer.Closing(text(100), text(500), number()));
    }

    private Answer.TransactionInfo transaction() {
        return new Answer.TransactionInfo(
                number(),
                gtrid(),
                any(Outcome.values()),
                any(Reason.values()),
                number(),
                text(128),
                random.nextBoolean(),
                count(),
                count(),
                list(8, this::resource));
    }

    private Answer.ResourceRow resourceRow() {
        return new Answer.ResourceRow(
                resource(),
                count(),
                list(
                        3,
                        () -> new Answer.SessionInfo(
                                session(), any(SessionKind.values()), text(128), random.nextInt(), number())),
                number(),
                random.nextBoolean(),
                count(),
                number(),
                count());
    }

    private int page() {
        return 1 + random.nextInt(Query.PAGE_ROWS_MAX);
    }

    /** Not empty, and without control characters. */
    private String line(int longest) {
        String line = text(longest - 1).replaceAll("\\p{Cntrl}", ".");
        return "x" + line;
    }

    GroupId group() {
        long bits = number();
        return new GroupId(bits == 0 ? 1 : bits);
    }

    SessionId session() {
        return new SessionId(positive());
    }

    Gtrid gtrid() {
        return new Gtrid(group(), random.nextInt(), session(), positive());
    }

    BranchId branch() {
        return new BranchId(gtrid(), number(), random.nextInt());
    }

    private DecidedBranch decided() {
        return new DecidedBranch(resource(), random.nextInt(), witness());
    }

    private Witness witness() {
        return random.nextBoolean() ? Witness.NONE : new Witness(text(128));
    }

    ResourceName resource() {
        String letters = "abcXYZ019._-";
        StringBuilder name = new StringBuilder();
        for (int i = 1 + random.nextInt(64); i > 0; i--) {
            name.append(letters.charAt(random.nextInt(letters.length())));
        }
        return new ResourceName(name.toString());
    }

    private String text(int longest) {
        StringBuilder text = new StringBuilder();
        String letters = "abc \n\"'\u0000\u00e4\u20ac";
        for (int i = random.nextInt(8) == 0 ? longest : random.nextInt(20); i > 0; i--) {
            text.append(letters.charAt(random.nextInt(letters.length())));
        }
        return text.toString();
    }

    private long number() {
        return switch (random.nextInt(6)) {
            case 0 -> 0;
            case 1 -> Long.MAX_VALUE;
            case 2 -> Long.MIN_VALUE;
            case 3 -> random.nextInt(300) - 100L;
            default -> random.nextLong();
        };
    }

    private long positive() {
        long number = number() & Long.MAX_VALUE;
        return number == 0 ? 1 : number;
    }

    private int count() {
        return random.nextBoolean() ? random.nextInt(200) : Integer.MAX_VALUE - random.nextInt(3);
    }

    private <T> List<T> list(int longest, Supplier<T> element) {
        return Stream.generate(element).limit(random.nextInt(longest + 1)).toList();
    }

    private <T> T any(T[] of) {
        return of[random.nextInt(of.length)];
    }

    private Command updateForeign() {
        Command.UpdateForeign.Source source = any(Command.UpdateForeign.Source.values());
        List<Instance> put = list(4, this::instance).stream()
                .filter(instance -> instance.life() != Life.TTL)
                .toList();
        if (!source.hasDocuments()) {
            return new Command.UpdateForeign(source, put, list(4, this::key));
        }
        List<String> documents = put.stream().map(instance -> text(100)).toList();
        return new Command.UpdateForeign(source, put, documents, list(4, this::key), list(4, this::key));
    }
}

package io.nemcon.core.ledger;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.DeciderCommand;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RegistryCommand;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.transcript.StoryLine;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** A line of a ledger story as a command of the log. */
final class LedgerStoryCommands {

    private final StoryNames cast;

    LedgerStoryCommands(StoryNames cast) {
        this.cast = cast;
    }

    Command command(StoryLine line, Ledger ledger) {
        return switch (line.at(0)) {
            case "form" -> new Command.FormGroup(new GroupId(line.number("group", StoryNames.GROUP.bits())), 1);
            case "open" -> open(line);
            case "end" ->
                new Command.EndSession(
                        cast.session(line.at(1)), EndReason.valueOf(line.at(2)), line.number("term", ledger.term));
            case "forget" -> new Command.ForgetExpired(StoryLine.milliseconds(line.option("after", "7d")));
            case "delays-end" -> new Command.EndLockDelays();
            case "expire-instances" -> new Command.ExpireInstances();
            case "raise" -> new Command.RaiseVersion(Integer.parseInt(line.at(1)));
            case "note" -> new Command.NoteHash();
            case "compare" ->
                new Command.CompareHash(
                        line.number("index", ledger.notedIndex()), ledger.notedHash() + line.number("differing", 0));
            case "operator" -> operator(line);
            default -> request(line, ledger);
        };
    }

    /** {@code operator ann rolls-back app.1 nobody knows it} or {@code operator ann closes 4096 repaired by hand} */
    Command.FromOperator operator(StoryLine line) {
        OperatorCommand body = switch (line.at(2)) {
            case "commits" -> new OperatorCommand.Resolve(cast.gtrid(line.at(3)), Decision.COMMIT);
            case "rolls-back" -> new OperatorCommand.Resolve(cast.gtrid(line.at(3)), Decision.ABORT);
            case "frees" ->
                new OperatorCommand.ReleaseLock(new LockName(line.at(3)), line.number("through", Long.MAX_VALUE));
            case "removes" -> new OperatorCommand.RemoveResource(new ResourceName(line.at(3)), false);
            case "removes-settled" -> new OperatorCommand.RemoveResource(new ResourceName(line.at(3)), true);
            case "closes" -> new OperatorCommand.CloseIncident(Long.parseLong(line.at(3)));
            default -> throw line.unknown();
        };
        return new Command.FromOperator(line.at(1), line.textFrom(4), body);
    }

    private Command open(StoryLine line) {
        String key = line.option("key", line.at(1));
        return new Command.OpenSession(
                key.hashCode(),
                key.length(),
                SessionKind.valueOf(line.option("kind", "CLIENT")),
                line.option("name", key),
                (int) StoryLine.milliseconds(line.option("ttl", "10s")));
    }

    private Command request(StoryLine line, Ledger ledger) {
        SessionId session = cast.session(line.at(0));
        RequestHeader header = new RequestHeader(
                session, line.number("n", RequestHeader.IDEMPOTENT), line.number("ack", 1), line.number("below", 1));
        return new Command.FromSession(header, body(line, ledger));
    }

    private SessionCommand body(StoryLine line, Ledger ledger) {
        return switch (line.at(1)) {
            case "decide" -> decide(line);
            case "claims" -> claims(line);
            case "claims-joined" -> new LockCommand.AcquireJoined(cast.gtrid(line.option("for", "")), claims(line));
            case "releases" ->
                new LockCommand.Release(line.from(2).stream().map(Long::valueOf).toList());
            case "announces" ->
                new LockCommand.Announce(cast.gtrid(line.at(2)), StoryNames.branches(line.at(3)), tokens(line));
            case "announces-locks" -> new LockCommand.Announce(cast.gtrid(line.at(2)), List.of(), tokens(line));
            case "reserves" -> new LockCommand.Reserve(Long.parseLong(line.at(2)), StoryLine.milliseconds(line.at(3)));
            case "asks-back" -> new LockCommand.AskBack(new LockName(line.at(2)));
            case "decides-in" -> new DeciderCommand.DecidesIn(resources(line.at(2)), line.number("for", 0));
            case "settles" -> new DeciderCommand.Settle(new ResourceName(line.at(2)), gtrids(line.at(3)));
            case "says" ->
                new DeciderCommand.Settled(
                        new ResourceName(line.at(2)),
                        gtrids(line.option("committed", "")),
                        gtrids(line.option("not", "")));
            case "committed" ->
                new DeciderCommand.Committed(
                        List.of(new DeciderCommand.CommittedThere(
                                cast.gtrid(line.at(2)),
                                line.option("left", "").isEmpty()
                                        ? List.of()
                                        : StoryNames.branches(line.option("left", "")))),
                        line.option("marks", "").isEmpty() ? List.of() : StoryNames.branches(line.option("marks", "")));
            case "keeps-locks" -> new DeciderCommand.KeepsLocks(resources(line.at(2)));
            case "looked-through" -> new DeciderCommand.LookedThrough(new ResourceName(line.at(2)), gtrids(line.at(3)));
            case "joins" -> new SessionCommand.Join(cast.gtrid(line.at(2)));
            case "finished" -> finished(line.from(2));
            case "serves" -> new SessionCommand.RegisterAgent(new ResourceName(line.at(2)), line.number("nr", 1));
            case "leaves" -> new SessionCommand.UnregisterAgent(new ResourceName(line.at(2)), line.number("nr", 1));
            case "scanned" ->
                new SessionCommand.Scanned(new ResourceName(line.at(2)), line.number("through", ledger.index()));
            case "registers" -> new RegistryCommand.Register(instance(line), line.number("nr", 1));
            case "deregisters" -> new RegistryCommand.Deregister(key(line.at(2)), line.number("nr", 1));
            case "sets" ->
                new RegistryCommand.SetHealth(key(line.at(2)), Health.valueOf(line.at(3)), line.number("nr", 1));
            case "renews" -> new RegistryCommand.Renew(key(line.at(2)), line.number("nr", 1));
            case "reports" ->
                new SessionCommand.OpenIncident(
                        IncidentKind.valueOf(line.at(2)),
                        new ResourceName(line.at(3)),
                        cast.branch(line.at(4)).toString(),
                        line.textFrom(5));
            default -> throw line.unknown();
        };
    }

    private static List<ResourceName> resources(String names) {
        return Arrays.stream(names.split(",")).map(ResourceName::new).toList();
    }

    private List<Gtrid> gtrids(String names) {
        return Arrays.stream(names.split(","))
                .filter(name -> !name.isEmpty())
                .map(cast::gtrid)
                .toList();
    }

    /**
     * {@code app claims x,y:shared,pool:2/5 n=1 thread=3 tx=7 delay=5s try=yes note=host:80}; x is for the claim alone
     */
    private static LockCommand.Acquire claims(StoryLine line) {
        return new LockCommand.Acquire(
                line.number("thread", 1),
                line.number("tx", 0),
                Arrays.stream(line.at(2).split(","))
                        .map(LedgerStoryCommands::want)
                        .toList(),
                line.option("try", "").isEmpty(),
                (int) StoryLine.milliseconds(line.option("delay", "0ms")),
                line.option("note", ""));
    }

    private static LockWant want(String text) {
        String[] parts = text.split(":");
        LockName lock = new LockName(parts[0]);
        if (parts.length == 1) {
            return LockWant.exclusive(lock);
        }
        String[] permits = parts[1].split("/");
        return permits.length == 1
                ? LockWant.shared(lock)
                : new LockWant(lock, Integer.parseInt(permits[0]), Integer.parseInt(permits[1]));
    }

    /** {@code orders/a}: a service, and the id of an instance. */
    private static InstanceKey key(String name) {
        int slash = name.lastIndexOf('/');
        return new InstanceKey(new ServiceName(name.substring(0, slash)), name.substring(slash + 1));
    }

    private static Instance instance(StoryLine line) {
        int ttlMs = (int) StoryLine.milliseconds(line.option("ttl", "0ms"));
        Life life = ttlMs > 0 ? Life.TTL : Life.valueOf(line.option("life", "SESSION"));
        return new Instance(
                key(line.at(2)),
                line.option("at", "host:1"),
                (int) line.number("weight", 100),
                line.option("zone", ""),
                List.of(),
                Map.of(),
                Health.valueOf(line.option("health", "UP")),
                life,
                ttlMs);
    }

    private SessionCommand decide(StoryLine line) {
        List<DecidedBranch> branches = line.count() > 4 ? StoryNames.branches(line.at(4)) : List.of();
        return new SessionCommand.Decide(
                cast.gtrid(line.at(2)),
                Decision.valueOf(line.at(3)),
                Reason.valueOf(line.option("reason", "NONE")),
                branches,
                Arrays.stream(line.option("with", "").split(","))
                        .filter(name -> !name.isEmpty())
                        .map(cast::session)
                        .toList(),
                tokens(line));
    }

    private List<Long> tokens(StoryLine line) {
        return Arrays.stream(line.option("under", "").split(","))
                .filter(claim -> !claim.isEmpty())
                .map(cast::token)
                .toList();
    }

    private SessionCommand finished(List<String> names) {
        return new SessionCommand.Finished(names.stream()
                .flatMap(name -> Arrays.stream(name.split(",")))
                .map(name -> new FinishedBranch(cast.branch(name)))
                .toList());
    }
}

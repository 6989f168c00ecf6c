package io.nemcon.torture.point;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.codeUnits;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.nemcon.agent.RecoverableResource;
import io.nemcon.client.AgentPort;
import io.nemcon.client.branch.Branch;
import io.nemcon.client.branch.Enlister;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.log.ReplicatedLog;
import io.nemcon.wire.WireCall;
import io.nemcon.wire.WireConnection;
import io.nemcon.wire.WirePeer;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the table of crash points matches the product: each point's methods exist, and each method that does I/O
 * or sends a message has a point.
 */
class CrashPointsTest {

    private static final Set<String> CHANNEL_IO_METHODS = Set.of(
            "propose", "query", "read", "heartbeat", "inquire", "commitJoined", "askAboutCalls", "vote", "watch");

    private static final Set<String> AGENT_IO_METHODS = Set.of("request", "query", "inquire");

    /** The methods of each type that do I/O or send a message. Accessors and listener registrations are not listed. */
    private static final Map<String, Set<String>> IO_METHODS_BY_TYPE = Map.ofEntries(
            Map.entry(ReplicatedLog.class.getName(), Set.of("propose", "readIndex")),
            Map.entry(WireConnection.class.getName(), Set.of("call")),
            Map.entry(WirePeer.class.getName(), Set.of("push")),
            Map.entry(WireCall.class.getName(), Set.of("reply")),
            Map.entry(GroupChannel.class.getName(), CHANNEL_IO_METHODS),
            Map.entry(ForwardingGroupChannel.class.getName(), CHANNEL_IO_METHODS), // Its subclasses call these.
            Map.entry(AgentPort.class.getName(), AGENT_IO_METHODS),
            Map.entry(
                    "io.nemcon.agent.CoordinatorCalls", Set.of("request", "query", "queryIfKnown", "queryUnfinished")),
            Map.entry(
                    Branch.class.getName(),
                    Set.of("endReadOnly", "prepare", "commitOnePhase", "commit", "commitLater", "rollback")),
            Map.entry(Enlister.BranchFactory.class.getName(), Set.of("open")),
            Map.entry(
                    RecoverableResource.class.getName(),
                    Set.of(
                            "position",
                            "prepared",
                            "commit",
                            "rollback",
                            "forget",
                            "ask",
                            "oldWitnesses",
                            "removeWitnesses")));

    /**
     * The methods that need no crash point, because they only delegate between a caller and a callee that both have
     * one, or do not use the replicated log.
     */
    private static final Map<String, Set<String>> EXEMPT_METHODS_BY_TYPE = Map.ofEntries(
            Map.entry("io.nemcon.client.ClientAgentPort", AGENT_IO_METHODS),
            Map.entry(
                    "io.nemcon.agent.CoordinatorCalls",
                    Stream.concat(AGENT_IO_METHODS.stream(), Stream.of("queryIfKnown", "queryUnfinished"))
                            .collect(toSet())),
            Map.entry("io.nemcon.agent.RestoreHolds", Set.of("ask")), // AGENT_BEFORE_COMMIT follows this query.
            // These need two servers for one resource, which the matrix lacks. The model primary.pml covers them.
            Map.entry("io.nemcon.agent.PrimaryCheck", Set.of("refusal", "claim")),
            Map.entry("io.nemcon.agent.PrimaryWatch", Set.of("report")),
            // A step changes no transaction, and the matrix restores no database. The model counter.pml covers them.
            Map.entry("io.nemcon.agent.CounterRow", Set.of("stepAndReportLocked", "report")),
            Map.entry("io.nemcon.agent.CommitsOfOthers", Set.of("queryCounters")),
            Map.entry("io.nemcon.agent.CounterCheck", Set.of("queryCounters")),
            // It only reads the id of the group, and what it leaves in a database ends with its process.
            Map.entry("io.nemcon.agent.internal.SoleGroupCheck", Set.of("currentGroup")),
            Map.entry("io.nemcon.agent.RecoverableResource", Set.of("commit", "rollback")),
            Map.entry(
                    "io.nemcon.agent.RecoveryWait",
                    Set.of("queryKnownResources", "queryOpenIncidents", "hasOnlyLostBranches")),
            Map.entry("io.nemcon.client.branch.Branch", Set.of("prepare", "commitLater")),
            Map.entry("io.nemcon.client.session.JoinRequests", Set.of("describe", "listJoins")),
            // These need a second instance or a call across an election. The model admission.pml covers them.
            Map.entry("io.nemcon.client.session.ServiceSession", Set.of("send")),
            // These change nothing, and lie between CLIENT_SESSION_OPENED and CLIENT_BEFORE_GROUP_ASKED.
            Map.entry("io.nemcon.client.session.SessionOpener", Set.of("requireVersion", "tryVersion")),
            Map.entry("io.nemcon.client.group.CheckedConnection", Set.of("call", "checkAndCall")),
            Map.entry("io.nemcon.client.session.Sessions", Set.of("request")),
            Map.entry("io.nemcon.node.ForwardingGroupChannel", CHANNEL_IO_METHODS),
            Map.entry("io.nemcon.node.GroupChannel", Set.of("propose", "commitJoined")),
            Map.entry("io.nemcon.server.ledger.LedgerService", Set.of("answer", "reply")),
            Map.entry("io.nemcon.server.ledger.InstanceRequests", Set.of("remove")),
            Map.entry("io.nemcon.server.access.AuthorizedService", Set.of("deny")),
            Map.entry("io.nemcon.server.access.ChangedCall", Set.of("reply")),
            // A report for operators, which the node keeps in memory. No recovery depends on it.
            Map.entry("io.nemcon.client.VersionAnnouncer$Recipient", Set.of("send")),
            // An operator's query and commands. Each command is one log entry, and the client keeps no state about it.
            Map.entry("io.nemcon.client.internal.LedgerIncidents", Set.of("open", "send")),
            Map.entry("io.nemcon.server.forward.ForwardedClients$ClientCall", Set.of("reply")),
            Map.entry("io.nemcon.server.forward.ForwardedPeer", Set.of("push")),
            Map.entry("io.nemcon.server.forward.Forwarder", Set.of("answer", "forward", "onPush", "stop")),
            Map.entry("io.nemcon.server.forward.ForwardingService", Set.of("handle", "handleAsLeader")),
            Map.entry("io.nemcon.server.members.PeerService", Set.of("answer")),
            Map.entry("io.nemcon.server.members.SmallestHeap", Set.of("handle")),
            Map.entry("io.nemcon.server.ledger.FirstTry", Set.of("reply")),
            Map.entry("io.nemcon.server.ledger.PeerWatches", Set.of("open")),
            Map.entry("io.nemcon.server.ledger.PushedNotifications", Set.of("push")),
            Map.entry("io.nemcon.server.ledger.VoterAnnouncements", Set.of("tell")),
            Map.entry("io.nemcon.node.internal.ForwardingLog", Set.of("propose", "readIndex")),
            Map.entry("io.nemcon.server.metrics.MeasuredLog", Set.of("propose")),
            Map.entry("io.nemcon.server.metrics.MeasuredService$MeasuredCall", Set.of("reply")),
            Map.entry("io.nemcon.server.raft.rpc.RaftReceiver", Set.of("greet", "answer")),
            Map.entry("io.nemcon.server.TmServer", Set.of("<init>", "caughtUp")));

    private static final Map<String, Set<String>> PACKAGES_BY_POINT_PREFIX = Map.of(
            "NODE", Set.of("io.nemcon.node.", "io.nemcon.server."),
            "CLIENT", Set.of("io.nemcon.client.", "io.nemcon.xa.undo."),
            "AGENT", Set.of("io.nemcon.agent."));

    @TempDir
    private Path folder;

    /** Detects a renamed product method in the build, before a run of the crash matrix fails on it. */
    @Test
    void everyCrashPointMethodExistsInProductCode() throws Exception {
        assertThat(CrashPoints.jvmOption(folder)).startsWith("-javaagent:");
    }

    @Test
    void everyCrashPointIsWovenIntoExactlyOneClassOfItsModule() {
        for (CrashPoint point : CrashPoint.values()) {
            Set<String> types = CrashPoints.INJECTION_SITES.stream()
                    .filter(site -> site.point() == point)
                    .map(site -> site.toWeaveTarget().className())
                    .collect(toSet());
            String module = point.name().substring(0, point.name().indexOf('_'));
            assertThat(types)
                    .as("%s", point)
                    .hasSize(1)
                    .allMatch(type ->
                            PACKAGES_BY_POINT_PREFIX.get(module).stream().anyMatch(type::startsWith));
        }
    }

    @Test
    void injectedFailureIsDefinedExactlyForPointsThatCanFail() {
        assertThat(CrashPoints.INJECTION_SITES).allMatch(site -> site.point().canFail() == (site.failure() != null));
        assertThat(EnumSet.allOf(CrashPoint.class))
                .filteredOn(CrashPoint::canFail)
                .isNotEmpty();
    }

    @Test
    void everyIoAndEverySendHasACrashPoint() {
        ArchConfiguration.get().setResolveMissingDependenciesFromClassPath(false); // Resolving them is slow.
        JavaClasses product = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("io.nemcon.node", "io.nemcon.client", "io.nemcon.agent", "io.nemcon.server");

        codeUnits()
                .that(describe("use a port", CrashPointsTest::callsIoMethod))
                .and(describe(
                        "do not merely hand on",
                        method -> !containsMethod(EXEMPT_METHODS_BY_TYPE, method.getOwner(), method.getName())))
                .and(describe(
                        "are not of the tree, which the crash matrix does not use",
                        CrashPointsTest::isOutsideZooKeeperTreePackage))
                .should(haveCrashPoint())
                .because("a process may die before it and after it, and tests have to be able to see to that")
                .check(product);
    }

    private static boolean isOutsideZooKeeperTreePackage(JavaCodeUnit method) {
        return !method.getOwner().getPackageName().startsWith("io.nemcon.server.tree");
    }

    private static boolean callsIoMethod(JavaCodeUnit method) {
        return method.getAccessesFromSelf().stream().anyMatch(CrashPointsTest::isIoCall);
    }

    private static boolean isIoCall(JavaAccess<?> access) {
        return containsMethod(
                IO_METHODS_BY_TYPE, access.getTargetOwner(), access.getTarget().getName());
    }

    private static boolean containsMethod(Map<String, Set<String>> methods, JavaClass type, String method) {
        return methods.getOrDefault(type.getName(), Set.of()).contains(method);
    }

    private static ArchCondition<JavaCodeUnit> haveCrashPoint() {
        return new ArchCondition<>("pass a crash point") {
            @Override
            public void check(JavaCodeUnit method, ConditionEvents events) {
                boolean passes = CrashPoints.INJECTION_SITES.stream()
                        .map(InjectionSite::toWeaveTarget)
                        .anyMatch(site ->
                                site.className().equals(method.getOwner().getName())
                                        && site.methodName().equals(method.getName()));
                events.add(new SimpleConditionEvent(
                        method, passes, method.getFullName() + " does I/O or sends past no crash point"));
            }
        };
    }
}

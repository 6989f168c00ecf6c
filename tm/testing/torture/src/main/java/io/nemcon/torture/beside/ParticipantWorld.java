package io.nemcon.torture.beside;

import io.nemcon.client.DecidedBy;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.harness.Teardown;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.Leaders;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.node.NodeStatus;
import io.nemcon.torture.point.CrashPoints;
import io.nemcon.wire.WireEndpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The test environment for transactions with an extra participant: one or two databases, a coordinator node, two
 * identical applications, and the participant. Used for one cell after another, by one thread.
 */
final class ParticipantWorld {

    private static final int DATABASE_CONNECTIONS_MAX = 60;

    private final Path folder;
    private final ParticipantKind participantKind;
    private final DecidedBy decidedBy;
    private final JvmLaunch jvmLaunch;
    private final List<BankServer> servers;
    private final TmGroup group;
    private final Leaders leaders;
    private final ExtraParticipant participant;
    private final List<Integer> appPorts = FreePorts.find(2);
    private final RestartableProcess app;
    private final RestartableProcess peerApp;

    /** Starts all databases and processes, and waits until they are ready. */
    ParticipantWorld(Teardown teardown, Path folder, ParticipantKind participantKind, DecidedBy decidedBy)
            throws IOException, SQLException, InterruptedException {
        this.folder = folder;
        this.participantKind = participantKind;
        this.decidedBy = decidedBy;
        this.jvmLaunch = JvmLaunch.SMALL.with(CrashPoints.jvmOption(folder), "-Dnemcon.log.level=INFO");
        this.servers = startServers(teardown);
        for (BankServer server : servers) {
            OrderTables.create(server.bank().plain());
        }
        this.participant = teardown.add(launchParticipant());
        this.group = teardown.add(TmGroup.start(folder, 1));
        this.leaders = teardown.add(new Leaders());
        if (participant instanceof DerbyProcess derby) {
            derby.process().awaitReady();
            derby.createDatabase();
        }
        this.app = teardown.add(startApp("app", 0));
        this.peerApp = teardown.add(startApp("mate", 1));
        restartDeadAndAwaitReady();
    }

    /** Starts the first database, and the second one only if the transactions use it. */
    private List<BankServer> startServers(Teardown teardown) throws IOException {
        boolean needsSecondDatabase =
                participantKind != ParticipantKind.messages && participantKind != ParticipantKind.xa;
        return needsSecondDatabase
                ? teardown.add(ServerDatabases.start(
                                folder, DATABASE_CONNECTIONS_MAX, DatabaseKind.POSTGRESQL, DatabaseKind.POSTGRESQL))
                        .servers()
                : List.of(teardown.add(DatabaseKind.POSTGRESQL.start("bank-a", folder, DATABASE_CONNECTIONS_MAX)));
    }

    private ExtraParticipant launchParticipant() throws IOException, InterruptedException {
        return switch (participantKind) {
            case messages -> BrokerProcess.launch(folder);
            case outbox -> ReceiverProcess.launch(folder, firstDatabase());
            case kafka -> KafkaProcess.launch(folder, firstDatabase());
            case xa -> DerbyProcess.launch(folder);
            case services -> new CalledServiceParticipant();
        };
    }

    private RestartableProcess startApp(String baseName, int portIndex) throws IOException {
        return new RestartableProcess(incarnation -> {
            String name = baseName + "-" + incarnation;
            OrderAppConfig config = new OrderAppConfig(
                    name,
                    group.endpoints(),
                    decidedBy,
                    participantKind,
                    servers.get(0).login(name),
                    servers.get(servers.size() - 1).login(name),
                    participantKind == ParticipantKind.services
                            ? String.valueOf(appPorts.get(1 - portIndex))
                            : participant.address(),
                    appPorts.get(portIndex));
            return ChildProcess.start(name, folder, jvmLaunch, OrderApp.class, config);
        });
    }

    DecidedBy decidedBy() {
        return decidedBy;
    }

    BankDatabase firstDatabase() {
        return servers.get(0).bank();
    }

    /** Returns the second database, or the first one if there is only one. */
    BankDatabase secondDatabase() {
        return servers.get(servers.size() - 1).bank();
    }

    ExtraParticipant participant() {
        return participant;
    }

    RestartableProcess app() {
        return app;
    }

    RestartableProcess peerApp() {
        return peerApp;
    }

    private List<RestartableProcess> processes() {
        return participantKind == ParticipantKind.services
                ? List.of(app, peerApp)
                : List.of(participant.process(), app, peerApp);
    }

    /** Restarts the processes that have died, without waiting until they are ready. */
    void restartDeadProcesses() throws IOException {
        for (RestartableProcess process : processes()) {
            process.startIfDead();
        }
    }

    void restartDeadAndAwaitReady() throws IOException, InterruptedException {
        restartDeadProcesses();
        for (RestartableProcess process : processes()) {
            process.awaitReady();
        }
    }

    /** Returns the number of prepared branches plus the number of undelivered messages. */
    int countPending() throws Exception {
        int prepared = 0;
        for (BankServer server : servers) {
            prepared += server.prepared().size();
        }
        return prepared + participant.countPending();
    }

    /** Returns the coordinator's status, or empty if its node does not respond. */
    Optional<NodeStatus> ledgerStatus() {
        return leaders.leader(List.of(WireEndpoint.parse(group.endpoints())));
    }
}

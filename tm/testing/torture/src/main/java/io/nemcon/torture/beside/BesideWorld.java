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
 * The processes of these cells: one or two databases, a node, an application and its mate, which is the same, and what
 * stands beside the databases. Used for one cell after another, by one thread.
 */
final class BesideWorld {

    private static final int CLIENTS = 60;

    private final Path folder;
    private final Beside beside;
    private final DecidedBy decidedBy;
    private final JvmLaunch launch;
    private final List<BankServer> servers;
    private final TmGroup group;
    private final Leaders leaders;
    private final OtherSide other;
    private final List<Integer> ports = FreePorts.find(2);
    private final BesideProcess app;
    private final BesideProcess mate;

    /** Starts everything, and waits until it works. */
    BesideWorld(Teardown teardown, Path folder, Beside beside, DecidedBy decidedBy)
            throws IOException, SQLException, InterruptedException {
        this.folder = folder;
        this.beside = beside;
        this.decidedBy = decidedBy;
        this.launch = JvmLaunch.SMALL.with(CrashPoints.jvmOption(folder), "-Dnemcon.log.level=INFO");
        this.servers = startServers(teardown);
        for (BankServer one : servers) {
            Rows.create(one.bank().plain());
        }
        this.other = teardown.add(launchOther());
        this.group = teardown.add(TmGroup.start(folder, 1));
        this.leaders = teardown.add(new Leaders());
        if (other instanceof DerbyProcess derby) {
            derby.process().awaitReady();
            derby.create();
        }
        this.app = teardown.add(startApp("app", 0));
        this.mate = teardown.add(startApp("mate", 1));
        awaitWhole();
    }

    /** Starts the second database only where transactions use it. */
    private List<BankServer> startServers(Teardown teardown) throws IOException {
        boolean two = beside == Beside.outbox || beside == Beside.services;
        return two
                ? teardown.add(ServerDatabases.start(folder, CLIENTS, DatabaseKind.POSTGRESQL, DatabaseKind.POSTGRESQL))
                        .servers()
                : List.of(teardown.add(DatabaseKind.POSTGRESQL.start("bank-a", folder, CLIENTS)));
    }

    private OtherSide launchOther() throws IOException {
        return switch (beside) {
            case messages -> BrokerProcess.launch(folder);
            case outbox -> ReceiverProcess.launch(folder, first());
            case xa -> DerbyProcess.launch(folder);
            case services -> new CalledSide();
        };
    }

    private BesideProcess startApp(String seat, int own) throws IOException {
        return new BesideProcess(incarnation -> {
            String name = seat + "-" + incarnation;
            BesideConfig config = new BesideConfig(
                    name,
                    group.endpoints(),
                    decidedBy,
                    beside,
                    servers.get(0).login(name),
                    servers.get(servers.size() - 1).login(name),
                    beside == Beside.services ? String.valueOf(ports.get(1 - own)) : other.address(),
                    ports.get(own));
            return ChildProcess.start(name, folder, launch, BesideApp.class, config);
        });
    }

    DecidedBy decidedBy() {
        return decidedBy;
    }

    BankDatabase first() {
        return servers.get(0).bank();
    }

    /** Returns the other database; the first one if there is no other. */
    BankDatabase second() {
        return servers.get(servers.size() - 1).bank();
    }

    OtherSide other() {
        return other;
    }

    BesideProcess app() {
        return app;
    }

    BesideProcess mate() {
        return mate;
    }

    private List<BesideProcess> processes() {
        return beside == Beside.services ? List.of(app, mate) : List.of(other.process(), app, mate);
    }

    /** Starts what is dead. */
    void startDead() throws IOException {
        for (BesideProcess one : processes()) {
            one.startIfDead();
        }
    }

    /** Starts what is dead, and waits until all are ready. */
    void awaitWhole() throws IOException, InterruptedException {
        startDead();
        for (BesideProcess one : processes()) {
            one.awaitReady();
        }
    }

    /** Returns how many branches are prepared, and messages not delivered. */
    int underWay() throws Exception {
        int prepared = 0;
        for (BankServer one : servers) {
            prepared += one.prepared().size();
        }
        return prepared + other.underWay();
    }

    /** Returns the ledger's status; empty if the node does not answer now. */
    Optional<NodeStatus> ledger() {
        return leaders.leader(List.of(WireEndpoint.parse(group.endpoints())));
    }
}

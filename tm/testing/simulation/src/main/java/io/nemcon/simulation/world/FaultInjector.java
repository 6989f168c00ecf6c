package io.nemcon.simulation.world;

import io.nemcon.simulation.database.Mischief;
import io.nemcon.simulation.database.SimDatabase;
import io.nemcon.simulation.database.SimStandby;
import io.nemcon.simulation.fault.Fault;
import io.nemcon.simulation.fault.FaultKind;
import io.nemcon.simulation.fault.Trigger;
import io.nemcon.simulation.machine.Machine;
import io.nemcon.simulation.network.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Carries out faults, and ends them. */
final class FaultInjector {

    private static final long MILLI = 1_000_000;
    private static final long MILLIS_A_SECOND = 1_000;

    private final World world;

    /** Paths that faults block now. */
    private final List<Path> blocked = new ArrayList<>();

    /** Faults whose time has come, and that wait for their trigger. */
    private final List<Fault> armed = new ArrayList<>();

    FaultInjector(World world) {
        this.world = world;
        for (int i = 0; i < world.resources().size(); i++) {
            int database = i;
            databaseAt(i).onTriggerPoint((point, client) -> onTriggerPoint(point, client, database));
        }
    }

    void schedule(Fault fault) {
        world.scheduler().after(fault.atNs() - world.scheduler().nowNs(), () -> {
            if (fault.trigger() == null) {
                begin(fault);
            } else {
                armed.add(fault);
            }
        });
    }

    private void onTriggerPoint(Trigger.Point point, Machine client, int database) {
        for (Fault fault : List.copyOf(armed)) {
            Trigger trigger = fault.trigger();
            if (trigger != null && trigger.point() == point) {
                armed.remove(fault);
                int app = world.apps().stream().map(SimProcess::name).toList().indexOf(client.name());
                fire(fault, trigger.delayNs(), app, database);
            }
        }
    }

    /** Aims the fault at this application and database, and shortens it so that it ends with all others. */
    private void fire(Fault fault, long delayNs, int app, int database) {
        long atNs = world.scheduler().nowNs() + delayNs;
        long forNs = Math.min(fault.forNs(), world.plan().businessNs() - atNs);
        if (forNs <= 0) {
            return;
        }
        int target = switch (fault.kind().target()) {
            case APPLICATION -> app;
            case DATABASE -> database;
            case OTHER -> fault.target();
        };
        int other = fault.kind() == FaultKind.ISOLATE_DATABASE ? database : fault.other();
        Fault aimed = new Fault(fault.kind(), atNs, forNs, target, other, fault.amount());
        if (delayNs == 0) {
            begin(aimed);
        } else {
            schedule(aimed);
        }
    }

    /** Ends all faults, and repairs everything that is still wrong. */
    void endAll() {
        world.scheduler().trace("fault", () -> "all faults are over");
        List.copyOf(blocked).forEach(this::unblock);
        world.weather().misbehave(0, 0, 0);
        world.weather().slowDown(0);
        world.group().misbehave(50, 0);
        world.nodes().forEach(SimProcess::spare);
        world.apps().forEach(SimProcess::spare);
        world.nodes().forEach(SimProcess::start);
        world.apps().stream().filter(app -> !app.isGoneForGood()).forEach(SimProcess::start);
        for (Resource resource : world.resources()) {
            resource.database().mischief().dieAfter(Long.MAX_VALUE);
            resource.database().mischief().dieAtCommit(Long.MAX_VALUE);
            resource.database().standby().catchUp();
            resource.database().start();
            resource.database().mischief().end();
            resource.database().person().goAway();
        }
    }

    private void begin(Fault fault) {
        world.scheduler().trace("fault", fault::toString);
        switch (fault.kind()) {
            case KILL_NODE -> killFor(node(fault), fault);
            case KILL_APP -> killFor(app(fault), fault);
            case KILL_NODE_AT_STEP -> killAtStep(node(fault), fault);
            case KILL_APP_AT_STEP -> killAtStep(app(fault), fault);
            case FAIL_NODE_AT_POINT -> failAtPoint(node(fault), fault);
            case FAIL_APP_AT_POINT -> failAtPoint(app(fault), fault);
            case KILL_APP_FOR_GOOD -> killForGood(fault);
            case PAUSE_NODE -> pause(node(fault), fault);
            case PAUSE_APP -> pause(app(fault), fault);
            case BLOCK_ONE_WAY -> blockFor(List.of(new Path(any(fault.target()), any(fault.other()))), fault);
            case ISOLATE_NODE -> blockFor(around(node(fault).name()), fault);
            case ISOLATE_APP -> blockFor(around(app(fault).name()), fault);
            case ISOLATE_DATABASE -> isolateDatabase(fault);
            case CUT ->
                world.network().cut(app(fault).name(), nodeAt(fault.other()).name());
            case LOSE -> misbehave(fault, fault.amount(), 0, 0);
            case REPEAT -> misbehave(fault, 0, fault.amount(), 0);
            case REORDER -> misbehave(fault, 0, 0, fault.amount());
            case SLOW_NETWORK -> {
                world.weather().slowDown(fault.amount() * MILLI);
                atEnd(fault, () -> world.weather().slowDown(0));
            }
            case DEPOSE -> world.group().depose();
            case STALE_LEADER -> {
                world.group().misbehave(fault.amount(), fault.forNs());
                world.group().depose();
            }
            case SNAPSHOT -> world.group().snapshot(node(fault).name());
            case DATABASE_CRASH -> {
                database(fault).crash();
                atEnd(fault, database(fault)::start);
            }
            case DATABASE_CRASH_AT_COMMAND -> {
                database(fault).mischief().dieAfter(fault.amount());
                atEnd(fault, () -> {
                    database(fault).mischief().dieAfter(Long.MAX_VALUE);
                    database(fault).start();
                });
            }
            case DATABASE_BLINKS -> {
                database(fault).mischief().dieAtCommit(fault.amount() % 8);
                atEnd(fault, () -> database(fault).mischief().dieAtCommit(Long.MAX_VALUE));
            }
            case DATABASE_CONNECTIONS -> database(fault).endAllConnections();
            case DATABASE_LOST_BEFORE -> mischief(fault, Mischief.Kind.LOST_BEFORE);
            case DATABASE_LOST_AFTER -> mischief(fault, Mischief.Kind.LOST_AFTER);
            case DATABASE_LATE -> mischief(fault, Mischief.Kind.LATE);
            case DATABASE_REFUSED -> mischief(fault, Mischief.Kind.REFUSED);
            case DATABASE_SLOW -> mischief(fault, Mischief.Kind.SLOW);
            case DATABASE_RESTORED -> restore(fault);
            case STANDBY_LAGS -> {
                standby(fault).lag();
                atEnd(fault, standby(fault)::catchUp);
            }
            case STANDBY_PROMOTED -> {
                standby(fault).lag();
                atEnd(fault, standby(fault)::promote);
            }
            case PERSON_COMMITS -> database(fault).person().ends(true);
            case PERSON_ROLLS_BACK -> database(fault).person().ends(false);
            case TREE_FAILS -> failTree(fault);
            case WALL_CLOCK -> {
                Machine incarnation = World.incarnationOf(node(fault));
                if (incarnation != null) {
                    incarnation.shiftWallClock(fault.amount() * MILLIS_A_SECOND);
                }
            }
        }
    }

    private void failTree(Fault fault) {
        if (node(fault) instanceof NodeProcess node) {
            node.failTree();
            if (fault.amount() % 2 == 0) {
                atEnd(fault, node::restartIfTreeFailed);
            }
        }
    }

    private void atEnd(Fault fault, Runnable end) {
        world.scheduler().after(fault.forNs(), end);
    }

    private void killFor(SimProcess process, Fault fault) {
        process.kill();
        atEnd(fault, () -> startAgain(process));
    }

    private static void startAgain(SimProcess process) {
        if (!(process instanceof AppProcess app && app.isGoneForGood())) {
            process.start();
        }
    }

    private void killAtStep(SimProcess process, Fault fault) {
        Machine incarnation = World.incarnationOf(process);
        if (incarnation != null) {
            incarnation.dieAfter(fault.amount());
            atEnd(fault, () -> startAgain(process));
        }
    }

    private void failAtPoint(SimProcess process, Fault fault) {
        Machine incarnation = World.incarnationOf(process);
        if (incarnation != null) {
            incarnation.failAfter(fault.amount());
            atEnd(fault, () -> incarnation.failAfter(Long.MAX_VALUE));
        }
    }

    /** Kills an application for good. The first one always comes back, so that there is somebody to recover. */
    private void killForGood(Fault fault) {
        AppProcess app = app(fault);
        if (app == world.apps().get(0)) {
            killFor(app, fault);
        } else {
            app.goForGood();
            app.kill();
        }
    }

    private void pause(SimProcess process, Fault fault) {
        Machine incarnation = World.incarnationOf(process);
        if (incarnation != null) {
            incarnation.pause(fault.forNs());
        }
    }

    private void misbehave(Fault fault, int losses, int repeats, int reorders) {
        world.weather().misbehave(losses, repeats, reorders);
        atEnd(fault, () -> world.weather().misbehave(0, 0, 0));
    }

    private void mischief(Fault fault, Mischief.Kind kind) {
        Mischief mischief = database(fault).mischief();
        mischief.begin(kind, fault.amount());
        atEnd(fault, mischief::end);
    }

    private void isolateDatabase(Fault fault) {
        String app = app(fault).name();
        String database = databaseAt(fault.other()).toString();
        List<Path> paths = new ArrayList<>();
        if (fault.amount() % 3 != 0) {
            paths.add(new Path(app, database));
        }
        if (fault.amount() % 3 != 1) {
            paths.add(new Path(database, app));
        }
        blockFor(paths, fault);
    }

    private List<Path> around(String process) {
        List<Path> paths = new ArrayList<>();
        for (String other : everybody()) {
            if (!other.equals(process)) {
                paths.add(new Path(process, other));
                paths.add(new Path(other, process));
            }
        }
        return paths;
    }

    private void blockFor(List<Path> paths, Fault fault) {
        for (Path path : paths) {
            world.weather().block(path);
            blocked.add(path);
        }
        atEnd(fault, () -> paths.forEach(this::unblock));
    }

    private void unblock(Path path) {
        if (blocked.remove(path)) {
            world.weather().unblock(path);
        }
    }

    private List<String> everybody() {
        List<String> names = new ArrayList<>();
        world.nodes().forEach(node -> names.add(node.name()));
        world.apps().forEach(app -> names.add(app.name()));
        world.resources().forEach(resource -> names.add(resource.database().toString()));
        return names;
    }

    private String any(int number) {
        return everybody().get(number % everybody().size());
    }

    private SimProcess node(Fault fault) {
        return nodeAt(fault.target());
    }

    /**
     * Chooses a node. The leader is the most frequent choice, since it matters most. With an embedded ledger, chooses
     * an application.
     */
    private SimProcess nodeAt(int number) {
        List<? extends SimProcess> nodes = world.nodes().isEmpty() ? world.apps() : world.nodes();
        if (number % 2 == 0) {
            for (SimProcess node : nodes) {
                if (node.name().equals(world.group().leaderName())) {
                    return node;
                }
            }
        }
        return nodes.get(number / 2 % nodes.size());
    }

    private AppProcess app(Fault fault) {
        return world.apps().get(fault.target() % world.apps().size());
    }

    /**
     * Restores one database at the fault's end, or whichever one first decides a commit, right after that commit. The
     * second is the worst moment for a restore, and chance alone would hardly ever hit it.
     */
    private void restore(Fault fault) {
        SimDatabase database = database(fault);
        database.takeBackup();
        if (fault.amount() % 4 != 0) {
            world.resources().forEach(resource -> resource.database().restoreAtNextDecision());
        }
        atEnd(fault, () -> {
            world.resources().forEach(resource -> resource.database().cancelRestoreAtNextDecision());
            database.restoreBackup();
            database.start();
        });
    }

    /** Prefers the standby of a database that can't prepare, because only such a database decides in spite of it. */
    private SimStandby standby(Fault fault) {
        return world.resources().stream()
                .filter(resource -> resource.database().standby().exists())
                .min(Comparator.comparing(resource -> resource.prepares() || resource.isUndo()))
                .map(Resource::database)
                .orElse(database(fault))
                .standby();
    }

    private SimDatabase database(Fault fault) {
        return databaseAt(fault.target());
    }

    private SimDatabase databaseAt(int number) {
        return world.resources().get(number % world.resources().size()).database();
    }
}

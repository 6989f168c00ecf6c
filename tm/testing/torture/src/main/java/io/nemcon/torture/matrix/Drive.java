package io.nemcon.torture.matrix;

import io.nemcon.client.group.RemoteGroup;
import io.nemcon.client.group.RemoteGroupConfig;
import io.nemcon.client.group.WireLines;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Query;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.node.host.Host;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.CrashPoint;
import io.nemcon.torture.point.PointApp;
import io.nemcon.torture.point.PointNode;
import io.nemcon.torture.point.WorkKind;
import io.nemcon.wire.WireEndpoint;
import io.nemcon.wire.WireLimits;
import io.nemcon.wire.WireSecurity;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Arms the crash point of one cell, and does what is necessary until a process passes it. Used by one thread. */
final class Drive {

    private static final Duration PASS_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration LOOK_EVERY = Duration.ofMillis(200);
    private static final Duration LOOK_AT_CANDIDATE = Duration.ofMillis(20);
    private static final Duration BETWEEN_ORDERS = Duration.ofMillis(2_500);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(2);
    private static final long BEGUN_MS = 10_000;
    private static final int FORGED_NUMBER = 7;

    /** Number of transactions that want one lock at the same time, in addition to that of the cell. */
    private static final int WAITERS = 4;

    private final MatrixWorld world;
    private final ActiveAgent active;
    private final Cell cell;
    private final Way way;
    private final Orderer orders;

    /** Number of transfers that are ordered at once where a database is to commit several together. */
    private static final int SEVERAL = 40;

    /** Runs from when the right process is there, since waiting for that may take long itself. */
    private long deadline;

    /** Order whose transaction the cell is about; null if there is none. */
    private @Nullable String subject;

    /** Transaction that was rolled back by hand, against its decision. */
    private @Nullable Gtrid broken;

    Drive(MatrixWorld world, ActiveAgent active, Cell cell, Orderer orders) {
        this.world = world;
        this.active = active;
        this.cell = cell;
        this.way = Ways.of(cell);
        this.orders = orders;
    }

    Way way() {
        return way;
    }

    @Nullable
    String subject() {
        return subject;
    }

    @Nullable
    Gtrid broken() {
        return broken;
    }

    /** Returns the process that has passed the point; null if none did in time. */
    @Nullable
    MatrixProcess untilPassed() throws IOException, SQLException, InterruptedException {
        MatrixProcess seat = seat();
        if (cell.point().name().startsWith("AGENT_") && way != Way.START
                || cell.role() == MatrixRole.AGENT && way == Way.ORPHANS_PREPARED) {
            active.becomes(seat);
        }
        deadline = System.nanoTime() + PASS_TIMEOUT.toNanos();
        switch (way) {
            case NEW_LEADER -> {
                return newLeader(seat);
            }
            case START -> start(seat);
            case START_ALONE -> startAlone(seat);
            case START_FROM_SNAPSHOT -> startFromSnapshot(seat);
            case STOP -> {
                arm(seat);
                seat.child().process().expectEnd();
                seat.child().tell(PointApp.STOP);
            }
            case APP_STOP -> {
                arm(seat);
                world.app().child().process().expectEnd();
                world.app().child().tell(PointApp.STOP);
            }
            case SNAPSHOT -> snapshot(seat);
            case FOLLOWER_ASKED -> askFollower(seat);
            case ORPHANS_PREPARED, ORPHANS_DECIDED, ORPHANS_DECIDED_THERE, ORPHANS_COMMITTED, BY_HAND ->
                leaveOrphans(seat);
            case LEFT_DECIDED_THERE -> {
                arm(seat);
                world.app().child().arm(CrashPoint.CLIENT_BEFORE_COMMIT, Action.ERROR);
                subject = orders.order(world.app(), WorkKind.TRANSFER);
            }
            case NEW_SESSION -> {
                seat.start();
                seat.awaitReady();
                deadline = System.nanoTime() + PASS_TIMEOUT.toNanos();
                order(seat);
            }
            case LATE_PREPARE -> prepareLate(seat);
            case JOINED_UNTOLD -> joinUntold(seat);
            case LOCK_AWAITED -> {
                orders.order(world.mate(), WorkKind.LOCK_HELD);
                order(seat);
            }
            case TRANSFER,
                    SEVERAL,
                    ONE_PHASE,
                    READ_BESIDE,
                    GIVEN_UP,
                    REFUSED,
                    LOCKED,
                    UNDER_LOCK,
                    LOCK_PASSED_ON,
                    SERVED,
                    JOINED,
                    JOINED_GIVEN_UP,
                    JOINED_REFUSED,
                    TRAFFIC -> order(seat);
        }
        return awaitPassed(seat, left()) ? seat : null;
    }

    private MatrixProcess seat() throws IOException, InterruptedException {
        return switch (cell.role()) {
            case LEADER -> world.awaitLeader();
            case FOLLOWER -> world.node(world.followers().get(0));
            case AGENT -> world.agent();
            case APP -> cell.point().name().startsWith("AGENT_") ? world.mate() : world.app();
            case HOLDER, OWNER -> world.app();
            case DECIDER -> cell.point().name().startsWith("AGENT_") ? world.agent() : world.app();
            case JOINED -> world.mate();
        };
    }

    private void arm(MatrixProcess seat) throws InterruptedException {
        seat.child().arm(cell.point(), cell.action());
    }

    private boolean awaitPassed(MatrixProcess seat, Duration timeout) throws InterruptedException {
        return seat.child().awaitPassed(cell.point(), timeout);
    }

    private Duration left() {
        return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }

    private Duration least(Duration other) {
        return left().compareTo(other) < 0 ? left() : other;
    }

    private String armedFromStart() {
        return cell.point() + "=" + cell.action();
    }

    private void order(MatrixProcess seat) throws InterruptedException {
        arm(seat);
        orderUntilPassed(seat, cell.point(), cell.isPassedAfterTheEnd());
    }

    /**
     * Orders transactions until the process passes the point, and returns whether it did in time. Not every transaction
     * takes the same path: for example, the group decides for a second after a last resource could not be registered.
     * The next one is ordered only when the last has ended, so that it is clear which one has passed the point.
     *
     * @param afterTheEnd whether a transaction passes the point after its app was told the outcome
     */
    private boolean orderUntilPassed(MatrixProcess seat, CrashPoint point, boolean afterTheEnd)
            throws InterruptedException {
        String before = null;
        String last = orderWork();
        while (!seat.child().awaitPassed(point, least(BETWEEN_ORDERS))) {
            if (left().isZero()) {
                return false;
            }
            if (world.book().hasEnded(last)) {
                before = last;
                last = orderWork();
            }
        }
        if (way != Way.SEVERAL) { // Of several, it can be any.
            subject = before != null && afterTheEnd && !world.book().hasEnded(last) ? before : last;
        }
        return true;
    }

    /** Orders the cell's transaction and those that have to run beside it. Returns the id of the former. */
    private String orderWork() {
        WorkKind kind = way.work() == null ? WorkKind.TRANSFER : way.work();
        for (int i = way == Way.LOCK_PASSED_ON ? WAITERS : 0; i > 0; i--) {
            orders.order(world.mate(), kind);
        }
        for (int i = way == Way.SEVERAL ? SEVERAL : 1; i > 1; i--) {
            orders.order(world.app(), kind);
        }
        String id = orders.order(world.app(), kind);
        world.askAll();
        return id;
    }

    /**
     * Arms the point only after the notice of the outcome was lost: before that the process may ask as well, when
     * nothing is decided.
     */
    private void joinUntold(MatrixProcess seat) throws IOException, InterruptedException {
        while (!left().isZero()) {
            Child leader = world.awaitLeader().child();
            leader.arm(CrashPoint.NODE_BEFORE_OUTCOME_TOLD, Action.ERROR);
            subject = orders.order(world.app(), WorkKind.JOINED);
            if (leader.awaitPassed(CrashPoint.NODE_BEFORE_OUTCOME_TOLD, least(BETWEEN_ORDERS))) {
                arm(seat);
                if (awaitPassed(seat, least(BETWEEN_ORDERS))) {
                    return;
                }
                seat.child().disarm();
            }
        }
    }

    private @Nullable MatrixProcess newLeader(MatrixProcess leader) throws IOException, InterruptedException {
        List<MatrixProcess> candidates =
                world.followers().stream().map(world::node).toList();
        for (MatrixProcess candidate : candidates) {
            arm(candidate);
        }
        leader.kill();
        while (!left().isZero()) {
            for (MatrixProcess candidate : candidates) {
                if (awaitPassed(candidate, LOOK_AT_CANDIDATE)) {
                    candidates.get(1 - candidates.indexOf(candidate)).child().disarm(); // or it would be struck, too
                    return candidate;
                }
            }
        }
        return null;
    }

    private void start(MatrixProcess seat) throws IOException {
        active.gone(seat);
        seat.kill();
        seat.start(armedFromStart());
    }

    private void startAlone(MatrixProcess seat) throws IOException, InterruptedException {
        start(seat);
        seat.awaitReady();
        active.otherThan(seat).kill();
        active.unknown();
    }

    private void startFromSnapshot(MatrixProcess seat) throws IOException, InterruptedException {
        while (!world.hasSnapshot(seat) && !left().isZero()) {
            seat.child().tell(PointNode.SNAPSHOT);
            Thread.sleep(LOOK_EVERY.toMillis());
        }
        seat.kill();
        seat.start(armedFromStart());
    }

    private void snapshot(MatrixProcess seat) throws InterruptedException {
        arm(seat);
        do {
            seat.child().tell(PointNode.SNAPSHOT);
        } while (!awaitPassed(seat, least(BETWEEN_ORDERS)) && !left().isZero());
    }

    private void askFollower(MatrixProcess seat) throws IOException, InterruptedException {
        WireEndpoint follower = world.followers().get(0);
        arm(seat);
        RemoteGroupConfig config =
                new RemoteGroupConfig("asker", List.of(follower), ASK_TIMEOUT, ASK_TIMEOUT, ASK_TIMEOUT, List.of());
        WireLines lines = new WireLines("asker", WireSecurity.none(), WireLimits.defaults());
        RemoteGroup group = new RemoteGroup(Host.real(), config, lines);
        try {
            do {
                group.query(new Query.Status());
            } while (!awaitPassed(seat, LOOK_EVERY) && !left().isZero());
        } finally {
            group.close();
        }
    }

    private void leaveOrphans(MatrixProcess seat) throws IOException, SQLException, InterruptedException {
        arm(seat);
        CrashPoint end = way.endOfMaker();
        MatrixProcess maker = world.app();
        if (end != null) {
            maker.child().arm(end, Action.CRASH);
            maker.child().process().expectEnd();
            if (!orderUntilPassed(maker, end, way == Way.ORPHANS_COMMITTED)) {
                throw new IOException("the app that is to leave orphans does not pass " + end);
            }
            if (way == Way.BY_HAND) {
                breakByHand();
            }
            maker.child().process().awaitEnd(PASS_TIMEOUT);
            maker.start();
        }
    }

    private void breakByHand() throws IOException, SQLException {
        MatrixTransaction entry = subject == null ? null : world.book().of(subject);
        if (entry == null) {
            throw new IOException("no transaction was begun that could be broken by hand");
        }
        broken = entry.gtrid();
        if (world.login().isInUndoMode()) {
            UndoneByHand.undo(world.login(), entry.gtrid());
            return;
        }
        world.byHand().rollBack(world.banks().get(0), branch(entry.gtrid(), 0));
    }

    private BranchId branch(Gtrid gtrid, int number) {
        return BranchId.of(gtrid, new ResourceName(world.banks().get(0).name()), number);
    }

    /**
     * Keeps an older transaction open meanwhile. Otherwise the group would know, without being asked, that this one is
     * aborted.
     */
    private void prepareLate(MatrixProcess seat) throws IOException, SQLException, InterruptedException {
        String held = orders.order(world.app(), WorkKind.HELD);
        if (!world.book().awaitBegun(held, BEGUN_MS)) {
            throw new IOException("no transaction could be begun and held open");
        }
        String given = orders.order(world.app(), WorkKind.GIVEN_UP);
        world.book().awaitTold(given, BEGUN_MS);
        MatrixTransaction entry = world.book().of(given);
        if (entry == null) {
            throw new IOException("no transaction could be begun and given up");
        }
        arm(seat);
        BankDatabase bank = world.banks().get(0);
        BranchId forged = branch(entry.gtrid(), FORGED_NUMBER);
        if (world.login().isInUndoMode()) {
            UndoneByHand.vote(bank, forged);
        } else {
            world.byHand()
                    .prepare(
                            bank,
                            forged,
                            "INSERT INTO transfer (gtrid, amount) VALUES ('" + entry.gtrid() + "', " + WorkKind.AMOUNT
                                    + ")");
        }
    }
}

package io.nemcon.xa.undo.proof;

import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.protocol.Vote;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * A schema that a seed made up, and others who write while a transaction has voted and is not decided: a second one in
 * undo mode, and somebody who takes no part. Whatever they were let do stands, and nothing but that, once the
 * transaction is taken back: so they met none of its rows, nor the place of a row that has to come back.
 */
final class Crowd implements AutoCloseable {

    private static final String DATABASE = "crowded";

    /**
     * How a refusal may begin: try again, no such parent or key already there, no such value; MariaDB has its own, but
     * a lock that is waited for in vain is none of them.
     */
    private static final Set<String> REFUSALS = Set.of("40", "23", "22", "HY");

    private final Random random;
    private final DeedMaker maker;
    private final Stage stage;
    private final Schema schema;
    private final Connection stranger;

    /** Sees the rows as they were when its transaction began. */
    private final Connection late;

    private final Application first;
    private final Application second;
    private final List<String> story = new ArrayList<>();

    /** What is in the database if all that is undecided were taken back. */
    private Contents settled;

    /** Children without a parent that were there without any undo. */
    private long orphans;

    /** What came to pass, and how often. */
    private final Map<String, Integer> seen;

    Crowd(TestServer engine, long seed, Map<String, Integer> seen) throws SQLException {
        this.seen = seen;
        random = new Random(seed * 0x9E3779B97F4A7C15L + 1);
        schema = SchemaMaker.make(random, engine.dialect());
        maker = new DeedMaker(random, engine.dialect(), schema);
        stage = new Stage(engine, DATABASE, schema, random.nextBoolean());
        stranger = engine.impatient(DATABASE);
        late = engine.impatient(DATABASE);
        late.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        late.setAutoCommit(false);
        first = new Application(engine, DATABASE);
        second = new Application(engine, DATABASE, builder -> {
            engine.impatience().forEach(builder::property);
            return builder;
        });
    }

    void live(int rounds) throws Exception {
        for (int i = 1; i <= rounds; i++) {
            story.clear();
            settled = stage.contents();
            orphans = stage.orphans();
            Contents before = settled;
            try {
                round();
            } catch (Exception | AssertionError e) {
                throw stage.failed(e, "in round " + i, story, before);
            }
        }
    }

    private void round() throws Exception {
        TestServer.run(late, "select count(*) from " + schema.tables().get(0).name()); // it sees what is there now
        Change own = change(first, maker.transaction());
        comeLate();
        disturb();
        Change other =
                change(second, List.of(new Deed.Run(maker.plainStatement()), new Deed.Run(maker.plainStatement())));
        disturb();
        if (random.nextBoolean()) {
            end(first, own);
            disturb();
            end(second, other);
        } else {
            end(second, other);
            disturb();
            end(first, own);
        }
        Stage.same("what has voted and is not decided", first.agent().prepared(), List.of());
    }

    /** What somebody did to the database. */
    private record Change(boolean open, Contents removed, Contents added) {

        static Change between(boolean open, Contents before, Contents after) {
            return new Change(open, before.without(after), after.without(before));
        }

        Contents to(Contents contents) {
            return contents.without(removed).and(added);
        }
    }

    private Change change(Application application, List<Deed> deeds) throws Exception {
        Contents before = stage.contents();
        story.add("-- " + (application == first ? "the first" : "the second") + " transaction");
        deeds.forEach(deed -> story.add(deed.toString()));
        List<String> told = application.work(deeds);
        story.add("-- " + told);
        if (application == second && told.toString().contains("refused with 40001")) {
            note("a second transaction is refused with 40001");
        }
        PrepareAnswer answer = application.vote();
        story.add("-- votes " + answer.vote() + " " + answer.why());
        if (answer.vote() != Vote.YES) {
            application.branch().release();
        }
        Change change = Change.between(answer.vote() == Vote.YES, before, stage.contents());
        requireUntouched(change);
        return change;
    }

    /** Somebody who takes no part does something. */
    private void disturb() throws SQLException {
        for (int i = random.nextInt(4); i > 0; i--) {
            disturb("a stranger", deed -> deed.tried(stranger));
        }
    }

    /** Somebody whose transaction had begun before. */
    private void comeLate() throws SQLException {
        disturb("a late one", deed -> {
            String told = deed.tried(late);
            try {
                late.commit();
                return told;
            } catch (SQLException e) {
                late.rollback();
                return "refused with " + e.getSQLState();
            }
        });
    }

    private interface Way {
        String of(Deed deed) throws SQLException;
    }

    private void disturb(String who, Way way) throws SQLException {
        Contents before = stage.contents();
        Deed deed = new Deed.Run(maker.plainStatement());
        String told = way.of(deed);
        story.add("-- " + who + ": " + told + "\n" + deed);
        note(who + " is " + told.replaceFirst("changed [1-9].*", "let change rows"));
        String refused = "refused with ";
        Stage.require(
                !told.startsWith(refused)
                        || REFUSALS.contains(told.substring(refused.length(), refused.length() + 2))
                                && !told.endsWith("/1205"),
                who + " is " + told);
        Change change = Change.between(false, before, stage.contents());
        requireUntouched(change);
        settled = change.to(settled);
        // a transaction may delete such a row, and its undo brings it back
        orphans = Math.max(orphans, stage.orphans());
    }

    private void note(String what) {
        seen.merge(what, 1, Integer::sum);
    }

    private void requireUntouched(Change change) {
        Contents foreign = change.removed().without(settled);
        Stage.require(
                foreign.isEmpty(),
                "rows were changed whose last change is not decided:\n" + foreign.unlike(Contents.NONE));
    }

    private void end(Application application, Change change) throws Exception {
        if (!change.open()) {
            return;
        }
        Contents before = stage.contents();
        orphans = Math.max(orphans, stage.orphans());
        boolean commits = random.nextInt(3) == 0;
        story.add("-- " + (application == first ? "the first" : "the second") + (commits ? " commits" : " is undone"));
        note(commits ? "commits" : "is undone");
        if (commits) {
            application.commit();
            settled = change.to(settled);
            Stage.same("the database after the commit", stage.contents(), before);
        } else {
            if (random.nextBoolean()) {
                application.undo();
            } else {
                application.undoByAgent();
            }
            Contents expected = before.without(change.added()).and(change.removed());
            Stage.same("the database after the undo", stage.contents(), expected);
        }
        Stage.require(stage.orphans() <= orphans, "there are rows that lost their parent");
    }

    @Override
    public void close() throws SQLException {
        first.close();
        second.close();
        stranger.close();
        late.close();
        stage.close();
    }
}

package io.nemcon.xa.undo.proof;

import io.nemcon.client.branch.OnePhaseEnd;
import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.commit.Ended;
import io.nemcon.core.protocol.Vote;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A schema that a seed made up, twice: guarded, and plain. Each transaction is run and taken back, and everything has
 * to be as it was; most are then run again and committed, and the same is done to the plain copy, which has to look the
 * same in the end, as each statement has to look the same to the application.
 */
final class GuardedWorld implements AutoCloseable {

    private static final String GUARDED = "guarded";
    private static final String PLAIN = "plain";

    private final Schema schema;
    private final ProofDialect dialect;
    private final Random random;
    private final DeedMaker maker;
    private final Stage stage;
    private final Connection copy;
    private final Application application;

    GuardedWorld(TestServer engine, long seed) throws SQLException {
        random = new Random(seed * 0x9E3779B97F4A7C15L);
        dialect = engine.dialect();
        schema = SchemaMaker.make(random, dialect);
        maker = new DeedMaker(random, dialect, schema);
        stage = new Stage(engine, GUARDED, schema, random.nextBoolean());
        engine.make(PLAIN);
        copy = engine.connect(PLAIN);
        for (String sql : schema.statements()) {
            TestServer.run(copy, sql);
        }
        List<String> firstRows = new ArrayList<>();
        for (String row : schema.rows()) {
            firstRows.add(new Deed.Run(row).tried(copy));
        }
        Stage.same("first rows", stage.firstRows, firstRows);
        copy.setAutoCommit(false);
        application = new Application(engine, GUARDED);
    }

    void live(int transactions) throws Exception {
        for (int i = 1; i <= transactions; i++) {
            List<Deed> deeds = maker.transaction();
            Contents before = stage.contents();
            try {
                boolean comparable = takeBack(deeds, before);
                if (comparable && random.nextInt(3) > 0) {
                    keep(deeds);
                }
            } catch (Exception | AssertionError e) {
                throw stage.failed(e, "in transaction " + i, deeds, before);
            }
        }
    }

    // ---- one transaction

    /** Returns false if undo mode refused a statement on purpose, so that the plain copy would behave differently. */
    private boolean takeBack(List<Deed> deeds, Contents before) throws Exception {
        List<String> seen = application.work(deeds);
        boolean comparable = seen.stream().noneMatch(dialect::isRefusedAsIrreversible);
        if (comparable) {
            Stage.same("what the application sees", seen, tried(deeds));
            copy.rollback();
        }
        int way = random.nextInt(5);
        if (way == 0 || application.vote().vote() != Vote.YES || way < 3) {
            application.undo();
        } else {
            application.undoByAgent();
        }
        Stage.same("the database after the undo", stage.contents(), before);
        nothingIsLeft();
        return comparable;
    }

    private void keep(List<Deed> deeds) throws Exception {
        Stage.same("what the application sees the second time", application.work(deeds), tried(deeds));
        String refusal = random.nextInt(4) == 0 ? keptInOnePhase() : keptInTwo();
        String expected = committed(copy);
        Stage.require(
                refusal.isEmpty() == expected.isEmpty(),
                "it is refused: '" + refusal + "', and the plain copy: '" + expected + "'");
        Stage.same("the database after the commit", stage.steadyContents(), Contents.steady(copy, schema));
        copy.rollback();
        nothingIsLeft();
    }

    private List<String> tried(List<Deed> deeds) {
        List<String> seen = new ArrayList<>();
        for (Deed deed : deeds) {
            seen.add(deed.tried(copy));
        }
        return seen;
    }

    /** Why it was refused; empty if it was not. */
    private String keptInOnePhase() {
        OnePhaseEnd end = application.commitOnePhase();
        return end.ended() == Ended.COMMITTED ? "" : "" + end;
    }

    private String keptInTwo() throws Exception {
        PrepareAnswer answer = application.vote();
        if (answer.vote() != Vote.YES) {
            application.branch().release();
            return answer.vote() == Vote.READ_ONLY ? "" : "" + answer;
        }
        if (random.nextBoolean()) {
            application.commit();
        } else {
            application.commitByAgent();
        }
        return "";
    }

    private static String committed(Connection connection) throws SQLException {
        try {
            TestServer.run(connection, "select 1"); // a commit after an error may roll back and say nothing
            connection.commit();
            return "";
        } catch (SQLException refused) {
            connection.rollback();
            return "" + refused;
        }
    }

    private void nothingIsLeft() throws Exception {
        Stage.same("what has voted and is not decided", application.agent().prepared(), List.of());
        if (random.nextInt(5) == 0) {
            stage.requireNoGuards();
        }
    }

    @Override
    public void close() throws SQLException {
        application.close();
        stage.close();
        copy.close();
    }
}

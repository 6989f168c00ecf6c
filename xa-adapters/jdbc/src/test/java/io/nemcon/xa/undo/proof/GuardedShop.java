package io.nemcon.xa.undo.proof;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.branch.PrepareAnswer;
import io.nemcon.core.protocol.Vote;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** A guarded database that each test of a class leaves as it found it. */
final class GuardedShop implements AutoCloseable {

    private final TestServer engine;
    private final String name;
    private final Connection dba;
    private final Application application;

    GuardedShop(TestServer engine, String name, String... statements) {
        this.engine = engine;
        this.name = name;
        try {
            engine.make(name);
            dba = engine.connect(name);
            for (String sql : statements) {
                TestServer.run(dba, sql);
            }
            engine.install(name);
            application = new Application(engine, name);
        } catch (SQLException e) {
            throw new AssertionError(e.getMessage(), e);
        }
    }

    /** Work on a connection. */
    interface Work {
        void on(Connection connection) throws Exception;
    }

    Application application() {
        return application;
    }

    Contents contents() throws SQLException {
        return AllTables.of(dba);
    }

    /** As the DBA. */
    void execute(String... statements) throws SQLException {
        for (String sql : statements) {
            TestServer.run(dba, sql);
        }
    }

    List<String> ask(String query) throws SQLException {
        return engine.ask(name, query);
    }

    // ---- claims

    /** The statements change something, and nothing is left of it once it is taken back. */
    void leavesNoTrace(String... statements) throws Exception {
        leavesNoTrace(connection -> {
            for (String sql : statements) {
                TestServer.run(connection, sql);
            }
        });
    }

    /** Once by the owner and once by the agent. */
    void leavesNoTrace(Work work) throws Exception {
        Contents before = contents();
        vote(work);
        assertThat(contents().unlike(before)).as("what it changed").isNotEmpty();
        application.undo();
        assertThat(contents().unlike(before)).as("after an undo by the owner").isEmpty();
        vote(work);
        application.undoByAgent();
        assertThat(contents().unlike(before)).as("after an undo by the agent").isEmpty();
        assertThat(application.agent().prepared()).isEmpty();
    }

    private void vote(Work work) throws Exception {
        application.begin();
        try (Connection connection = application.connection()) {
            work.on(connection);
        } catch (Exception | AssertionError e) {
            application.undo(); // else it would be in the next test's way
            throw e;
        }
        application.voteYes();
    }

    /** What the application is told that tries this, by the statement or at the vote. Nothing of it is done. */
    String refusalOf(String... statements) throws Exception {
        Contents before = contents();
        application.begin();
        String message = "";
        try (Connection connection = application.connection()) {
            for (String sql : statements) {
                TestServer.run(connection, sql);
            }
        } catch (SQLException e) {
            message = e.getMessage();
        }
        PrepareAnswer answer = application.vote();
        boolean voted = answer.vote() == Vote.YES;
        application.undo();
        assertThat(contents().unlike(before)).as("after a refusal: " + message).isEmpty();
        assertThat(!voted || !message.isEmpty()).as("it was refused").isTrue();
        return message.isEmpty() ? answer.why() : message;
    }

    /** Closes its connections; the database stays until another of the same name is made. */
    @Override
    public void close() {
        application.close();
        try {
            dba.close();
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }
}

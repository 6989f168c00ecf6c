package io.nemcon.demo.sample.election;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.lock.Election.Leader;
import io.nemcon.core.text.Durations;
import io.nemcon.demo.sample.stage.SampleProcess;
import io.nemcon.demo.sample.stage.SampleStage;
import io.nemcon.demo.sample.stage.SampleTask;
import io.nemcon.fixtures.database.PlainSql;
import io.nemcon.fixtures.process.OperatingSystem;
import io.nemcon.fixtures.process.Signals;
import io.nemcon.fixtures.process.TalkingProcess;
import io.nemcon.harness.database.BankServer;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.group.TmGroup;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;

/** {@code nemcon sample election}. */
@Command(
        name = "election",
        mixinStandardHelpOptions = true,
        description = {
            "Leader election: of three processes one leads, and an old leader can no longer commit.",
            "",
            "Starts a database, coordinator nodes and three editors of a newsletter, of whom only the leader may publish. One"
                    + " leader is killed. The next one is paused before its commit until another editor leads; then"
                    + " it wakes up, and its commit is refused. The code:"
                    + " tm/demo/src/main/java/io/nemcon/demo/sample/election."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:each leader had a higher term than the one before, and no old leader could publish",
            "1:one of these is not true, or a process did not start",
            "2:wrong usage"
        })
public final class ElectionSampleCommand extends SampleTask {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int CONNECTIONS = 20;
    private final Map<String, TalkingProcess> editors = new HashMap<>();

    /** The leaders, in order, as reported by a watch. */
    private final BlockingQueue<Leader> leaders = new LinkedBlockingQueue<>();

    /** Expected content of the database: who published, in which term. */
    private final List<String> published = new ArrayList<>();

    @Override
    protected boolean play(SampleStage stage) throws IOException, SQLException, InterruptedException {
        stage.say("Starting a PostgreSQL server, 3 coordinator nodes and three editors, Ann, Bob and Cid ...");
        BankServer server = stage.teardown().add(DatabaseKind.POSTGRESQL.start("press", stage.folder(), CONNECTIONS));
        Editor.createTable(server.bank().plain());
        TmGroup group = stage.teardown().add(TmGroup.start(stage.folder(), 3));
        Nemcon reader = stage.teardown()
                .add(Nemcon.open(NemconConfig.group(group.endpoints()).name("reader")));
        stage.teardown().add(reader.locks().election(Editor.ELECTION).watch(leader -> {
            if (leader != null) {
                leaders.add(leader);
            }
        }));
        for (String name : List.of("ann", "bob", "cid")) {
            editors.put(name, stage.start(name, group, server, EditorProcess.class));
        }
        for (TalkingProcess editor : editors.values()) {
            editor.hear(SampleProcess.READY, TIMEOUT);
        }

        Leader first = next(stage, 0);
        publish(stage, first);

        stage.say("");
        stage.say(
                first.address() + " is killed with " + OperatingSystem.current().killMethod() + ":");
        editor(first).process().kill();
        Leader second = next(stage, first.term());
        boolean asPromised = sleep(stage, second);
        return check(stage, server) && asPromised;
    }

    private TalkingProcess editor(Leader leader) {
        return Objects.requireNonNull(editors.get(leader.address()), leader.address());
    }

    /** Waits for a leader with a higher term. */
    private Leader next(SampleStage stage, long term) throws IOException, InterruptedException {
        Leader leader;
        do {
            leader = leaders.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (leader == null) {
                throw new IOException("no leader with a term above " + term + " was elected within "
                        + Durations.exact(TIMEOUT.toMillis()));
            }
        } while (leader.term() <= term);
        stage.say("  " + leader.address() + " leads, in term " + leader.term() + ".");
        return leader;
    }

    private void write(Leader leader) throws IOException, InterruptedException {
        ask(leader, EditorProcess.WRITE, EditorProcess.WRITTEN);
    }

    private String ask(Leader leader, String question, String answer) throws IOException, InterruptedException {
        editor(leader).tell(question);
        return editor(leader).hear(answer, TIMEOUT);
    }

    private void publish(SampleStage stage, Leader leader) throws IOException, InterruptedException {
        write(leader);
        ask(leader, EditorProcess.PUBLISH, EditorProcess.PUBLISHED);
        published.add(leader.address() + " in term " + leader.term());
        stage.say("  " + leader.address() + " publishes an issue.");
    }

    private boolean sleep(SampleStage stage, Leader sleeper) throws IOException, InterruptedException {
        stage.say("");
        write(sleeper);
        stage.say(sleeper.address()
                + " writes an issue. Before the commit the process is stopped (SIGSTOP), for longer than the "
                + Durations.exact(EditorProcess.SESSION_TTL.toMillis())
                + " after which a leader without heartbeats loses its leadership:");
        Signals.STOP.send(List.of(editor(sleeper).process().pid()));
        Leader next = next(stage, sleeper.term());
        publish(stage, next);

        stage.say("");
        stage.say(sleeper.address() + " wakes up (SIGCONT) in the middle of its transaction:");
        Signals.CONT.send(List.of(editor(sleeper).process().pid()));
        String leads = ask(sleeper, EditorProcess.LEADS, "");
        stage.say("  Does " + sleeper.address() + " lead? By its own clock: " + leads + ".");
        String told = ask(sleeper, EditorProcess.PUBLISH, "");
        stage.say("  It tries to commit anyway, and gets: " + told);
        return leads.equals(EditorProcess.NO) && told.startsWith(EditorProcess.REFUSED);
    }

    private boolean check(SampleStage stage, BankServer server) throws SQLException {
        List<String> found = PlainSql.texts(
                server.bank().plain(), "SELECT CONCAT(editor, ' in term ', term) FROM issue ORDER BY term");
        boolean asPromised = found.equals(published);
        stage.say("");
        stage.say("Published: " + String.join(", ", found)
                + (asPromised ? ", as expected." : ". NOT AS EXPECTED: " + String.join(", ", published)));
        return asPromised;
    }
}

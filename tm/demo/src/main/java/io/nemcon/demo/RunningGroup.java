package io.nemcon.demo;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Query;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.harness.Screen;
import io.nemcon.harness.group.GroupLogin;
import io.nemcon.harness.group.Leaders;
import io.nemcon.harness.group.TmNodeProcess;
import io.nemcon.node.GroupException;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * The group of the user. None of its nodes is touched. The demo's databases get names in it that nobody else has, and
 * are removed from it at the end.
 */
final class RunningGroup implements DemoGroup {

    /** How long a killed app's session may keep a database in use. */
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(30);

    private static final long AGAIN_MS = 300;

    private final GivenGroup given;
    private final Screen screen;
    private final GroupClient client;
    private final Leaders leaders;
    private final String run = HexFormat.of().toHexDigits(new SecureRandom().nextInt());
    private final Set<String> resources = new ConcurrentSkipListSet<>();

    private RunningGroup(GivenGroup given, Screen screen, GroupClient client) {
        this.given = given;
        this.screen = screen;
        this.client = client;
        this.leaders = new Leaders(given.security());
    }

    /** @throws IOException if it has no leader now, or refuses the demo; the message is for people */
    static RunningGroup join(GivenGroup given, Screen screen, Duration timeout)
            throws IOException, InterruptedException {
        GroupClient client;
        try {
            client = new GroupClient(given.nodes(), given.security(), timeout);
        } catch (GroupException unusable) {
            throw new IOException(unusable.getMessage(), unusable);
        }
        try {
            client.query(new Query.Status(), Answer.Status.class);
            RunningGroup group = new RunningGroup(given, screen, client);
            screen.say("Using your group: the leader is " + group.leader().orElse("not among the given nodes") + ".");
            return group;
        } catch (AskFailedException failed) {
            client.close();
            throw new IOException(failed.getMessage(), failed);
        }
    }

    @Override
    public GroupLogin login() {
        return given.login();
    }

    @Override
    public String resource(String database) {
        String name = "demo-" + run + "-" + database;
        resources.add(name);
        return name;
    }

    @Override
    public Optional<String> leader() {
        return leaders.find(given.nodes()).map(Object::toString);
    }

    @Override
    public Optional<TmNodeProcess> leaderToKill() {
        return Optional.empty();
    }

    @Override
    public List<ChildProcess> processes() {
        return List.of();
    }

    /** Removes the demo's databases from the group, as soon as the sessions of its apps have ended. */
    @Override
    public void close() {
        long deadline = System.nanoTime() + RELEASE_TIMEOUT.toNanos();
        try {
            for (String resource : resources) {
                String refusal = remove(resource);
                while (!refusal.isEmpty() && System.nanoTime() < deadline) {
                    Thread.sleep(AGAIN_MS);
                    refusal = remove(resource);
                }
                if (!refusal.isEmpty()) {
                    screen.say("The group still lists " + resource + " (" + refusal
                            + "). Remove it later with: nemcon resource remove " + resource
                            + " --settled --reason \"demo\"");
                }
            }
        } catch (InterruptedException hurry) {
            Thread.currentThread().interrupt();
        } finally {
            leaders.close();
            client.close();
        }
    }

    /** Returns why it was not removed; empty if it was. Its database is gone, so nothing is left to settle there. */
    private String remove(String resource) throws InterruptedException {
        OperatorCommand removal = new OperatorCommand.RemoveResource(new ResourceName(resource), true);
        try {
            return client.refusalOf(
                    new Command.FromOperator("nemcon demo", "the demo has ended", removal),
                    false,
                    "resource " + resource,
                    "nemcon resource show " + resource);
        } catch (AskFailedException failed) {
            return String.valueOf(failed.getMessage());
        }
    }
}

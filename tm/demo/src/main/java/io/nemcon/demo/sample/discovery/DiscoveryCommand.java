package io.nemcon.demo.sample.discovery;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.registry.ServiceDirectory;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import io.nemcon.demo.sample.stage.SampleStage;
import io.nemcon.demo.sample.stage.SampleTask;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.OperatingSystem;
import io.nemcon.fixtures.process.ParentPipe;
import io.nemcon.harness.group.TmGroup;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import picocli.CommandLine.Command;

/** {@code nemcon sample discovery}. */
@Command(
        name = "discovery",
        mixinStandardHelpOptions = true,
        description = {
            "Service discovery: a client finds the instances of a service while they start, drain and fail.",
            "",
            "Starts coordinator nodes and three instances of a service, and calls them in turn. One instance drains and stops,"
                    + " one is killed, and a new one starts; every call is answered. The code:"
                    + " tm/demo/src/main/java/io/nemcon/demo/sample/discovery."
        },
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:every call was answered, and by an instance that was UP",
            "1:one of these is not true, or a process did not start",
            "2:wrong usage"
        })
public final class DiscoveryCommand extends SampleTask {

    private static final int CALLS = 30;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration BETWEEN_CALLS = Duration.ofMillis(10);
    private final AtomicInteger unanswered = new AtomicInteger();

    @Override
    protected boolean play(SampleStage stage) throws IOException, InterruptedException {
        stage.say("Starting 3 coordinator nodes ...");
        TmGroup group = stage.teardown().add(TmGroup.start(stage.folder(), 3));
        Nemcon nemcon = stage.teardown()
                .add(Nemcon.open(
                        NemconConfig.group(group.endpoints()).name("caller").requestTimeout(TIMEOUT)));
        stage.teardown()
                .add(nemcon.registry()
                        .watch(
                                GreetingProcess.SERVICE,
                                new EventDescriptions(message -> stage.say("    event: " + message))));
        ServiceDirectory directory = stage.teardown().add(nemcon.registry().directory(GreetingProcess.SERVICE, ""));
        Caller caller = new Caller(directory, silent -> {
            unanswered.incrementAndGet();
            stage.say("    " + silent.key().id() + " does not answer; trying another instance");
        });

        stage.say("Starting Ann, Bob and Cid, three instances of one service ...");
        start(stage, group, "ann");
        ChildProcess bob = start(stage, group, "bob");
        ChildProcess cid = start(stage, group, "cid");
        for (String id : List.of("ann", "bob", "cid")) {
            callUntil(caller, directory, false, instances -> isUp(instances, id));
        }
        boolean asPromised = call(stage, caller, "ann", "bob", "cid");

        stage.say("");
        stage.say("Bob is to be shut down. He drains first, so that he gets no new calls:");
        bob.tell(GreetingProcess.DRAIN);
        callUntil(caller, directory, true, instances -> !isUp(instances, "bob"));
        asPromised &= call(stage, caller, "ann", "cid");
        bob.tell(ParentPipe.STOP);
        callUntil(caller, directory, true, instances -> !isThere(instances, "bob"));

        stage.say("");
        stage.say("Cid is killed with " + OperatingSystem.current().killMethod() + ", while calls go on:");
        cid.kill();
        int calls = callUntil(caller, directory, true, instances -> !isThere(instances, "cid"));
        stage.say("  " + Plurals.count(calls, "call was", "calls were") + " answered before the group removed Cid, "
                + unanswered + " of them at the second attempt.");
        asPromised &= call(stage, caller, "ann");

        stage.say("");
        stage.say("A new instance, Dan, starts:");
        start(stage, group, "dan");
        callUntil(caller, directory, true, instances -> isUp(instances, "dan"));
        return call(stage, caller, "ann", "dan") && asPromised;
    }

    private static ChildProcess start(SampleStage stage, TmGroup group, String id) throws IOException {
        ChildProcess started = stage.teardown()
                .add(ChildProcess.start(
                        id, stage.folder(), JvmLaunch.SMALL, GreetingProcess.class, id, group.endpoints()));
        started.ignoreOutput();
        return started;
    }

    private static boolean isThere(List<RegisteredInstance> instances, String id) {
        return instances.stream().anyMatch(one -> one.key().id().equals(id));
    }

    private static boolean isUp(List<RegisteredInstance> instances, String id) {
        return instances.stream().anyMatch(one -> one.key().id().equals(id) && one.isUp());
    }

    /** Waits until the directory meets a condition. Calls the service meanwhile, if {@code calls}. */
    private static int callUntil(
            Caller caller, ServiceDirectory directory, boolean calls, Predicate<List<RegisteredInstance>> known)
            throws IOException, InterruptedException {
        long beganNs = System.nanoTime();
        int answered = 0;
        while (!known.test(directory.instances())) {
            if (System.nanoTime() - beganNs > TIMEOUT.toNanos()) {
                throw new IOException("the expected change did not happen within " + Durations.exact(TIMEOUT.toMillis())
                        + "; the instances are " + directory.instances());
            }
            if (calls) {
                caller.call();
                answered++;
            }
            Thread.sleep(BETWEEN_CALLS.toMillis());
        }
        return answered;
    }

    /**
     * Calls the service several times. Returns whether exactly these instances have answered, each at the first
     * attempt.
     */
    private boolean call(SampleStage stage, Caller caller, String... expected)
            throws IOException, InterruptedException {
        int before = unanswered.get();
        Map<String, Integer> answers = new TreeMap<>();
        for (int i = 0; i < CALLS; i++) {
            answers.merge(caller.call(), 1, Integer::sum);
        }
        boolean asPromised = answers.keySet().equals(Set.of(expected)) && unanswered.get() == before;
        stage.say(
                "  " + CALLS + " calls, answered by " + answers + (asPromised ? ", as expected" : ", NOT AS EXPECTED"));
        return asPromised;
    }
}

package io.nemcon.calls;

import io.nemcon.demo.sample.stage.SampleConfig;
import io.nemcon.fixtures.process.ChildProcess;
import io.nemcon.fixtures.process.FreePorts;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.fixtures.process.RecordFile;
import io.nemcon.fixtures.process.TalkingProcess;
import io.nemcon.harness.database.BankServer;
import io.nemcon.torture.point.Action;
import io.nemcon.torture.point.ControlProtocol;
import io.nemcon.torture.point.CrashPoints;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** The process of the stock service, seen from its caller. */
final class RunningStock implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final AtomicInteger LIVES = new AtomicInteger();

    private final TalkingProcess process;
    private final int port;

    private RunningStock(TalkingProcess process, int port) {
        this.process = process;
        this.port = port;
    }

    static RunningStock start(String protocol, String group, BankServer database, Path folder)
            throws IOException, InterruptedException {
        String name = "stock-" + protocol + "-" + LIVES.incrementAndGet();
        Path config = folder.resolve(name + ".properties");
        RecordFile.write(
                config, new SampleConfig(name, group, database.login(name).named("stock"), ""));
        int port = FreePorts.find(1).get(0);
        TalkingProcess process = new TalkingProcess(ChildProcess.start(
                name,
                folder.resolve(name + ".log"),
                JvmLaunch.SMALL.with(CrashPoints.jvmOption(folder)),
                StockProcess.class.getName(),
                List.of(protocol, String.valueOf(port), config.toString())));
        process.hear(StockProcess.READY, TIMEOUT);
        return new RunningStock(process, port);
    }

    int port() {
        return port;
    }

    /** The process stands still when it has sent its next vote. */
    void stopAfterVote() throws IOException, InterruptedException {
        process.tell(ControlProtocol.ARM + " CLIENT_BEFORE_COMMIT " + Action.PAUSE);
        process.hear(ControlProtocol.ARMED, TIMEOUT);
    }

    void awaitVote() throws IOException, InterruptedException {
        process.hear(ControlProtocol.POINT_REACHED, TIMEOUT);
    }

    /** Sends SIGKILL. */
    void kill() {
        process.process().kill();
    }

    String log() {
        return process.process().tail();
    }

    @Override
    public void close() {
        process.close();
    }
}

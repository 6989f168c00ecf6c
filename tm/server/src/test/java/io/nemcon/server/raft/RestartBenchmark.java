package io.nemcon.server.raft;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.sun.management.OperatingSystemMXBean;
import io.nemcon.core.codec.ByteChunks;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.ledger.LedgerSnapshot;
import io.nemcon.core.protocol.EntryCodec;
import io.nemcon.core.protocol.Result;
import io.nemcon.fixtures.process.JvmLaunch;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogListener;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog.ProposeCallback;
import io.nemcon.node.log.ReplicatedLog.ProposeFailure;
import io.nemcon.node.log.Role;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import io.nemcon.server.TmServer;
import io.nemcon.server.config.NodeConfig;
import io.nemcon.server.raft.disk.NodeLog;
import io.nemcon.wire.WireEndpoint;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how long a node and an embedded ledger take to start after many log entries. Runs only when it is named.
 * {@code -Dentries=N} sets the number of entries.
 */
@Timeout(value = 4, unit = TimeUnit.HOURS)
class RestartBenchmark {

    private static final long ENTRIES = Long.getLong("entries", 10_000_000);
    private static final int STARTS = 3;
    private static final WireEndpoint SELF = new WireEndpoint("127.0.0.1", 17650);
    private static final int BATCH = 4096;

    @Test
    void node(@TempDir Path folder) throws Exception {
        makeNode(folder.resolve("original"), ENTRIES);
        measure("node", JvmLaunch.NODE.options(), folder);
    }

    @Test
    void embeddedLedger(@TempDir Path folder) throws Exception {
        makeApp(folder.resolve("original"), ENTRIES);
        measure("embedded", List.of(), folder);
    }

    /** Each start gets a copy of the folder, because a start may take a snapshot that would shorten the next one. */
    private static void measure(String kind, List<String> options, Path folder) throws Exception {
        Path original = folder.resolve("original");
        for (int start = 1; start <= STARTS; start++) {
            Path copy = folder.resolve("start-" + start);
            try (Stream<Path> files = Files.walk(original)) {
                for (Path file : files.toList()) {
                    Files.copy(file, copy.resolve(original.relativize(file)));
                }
            }
            BenchmarkJvm.run(options, BenchmarkJvm.OWN_CLASS_PATH, RestartBenchmark.class, kind, copy.toString())
                    .stream()
                    .filter(line -> line.startsWith("leads"))
                    .forEach(line -> System.out.println(kind + " " + line));
        }
    }

    /** Runs one start. The arguments are "node" or "embedded", and the data folder. */
    public static void main(String[] arguments) throws Exception {
        if (arguments[0].equals("node")) {
            startNode(Path.of(arguments[1]));
        } else {
            startApp(Path.of(arguments[1]));
        }
    }

    private static void say(String what) {
        long ms = System.currentTimeMillis()
                - ManagementFactory.getRuntimeMXBean().getStartTime();
        long cpuMs =
                ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime() / 1_000_000;
        System.out.println(what + " " + ms + " ms after the start of the JVM, with " + cpuMs + " ms of processor time");
    }

    private static void startNode(Path folder) throws Exception {
        NodeConfig config = NodeConfig.read(null, Map.of(), List.of("node.listen=" + SELF, "data.folder=" + folder));
        try (TmServer node = new TmServer(config, "test")) {
            node.start();
            while (node.state().role() != Role.LEADER) {
                Thread.sleep(1);
            }
            node.caughtUp().join();
            say("leads with entry " + node.status().join().appliedIndex() + ",");
        }
    }

    private static void startApp(Path folder) throws Exception {
        LedgerNode node = new LedgerNode(
                Host.real(), LedgerNodeConfig.embedded(), new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().join();
        say("leads with entry " + node.appliedIndex() + ",");
        node.close();
    }

    /** Writes a snapshot and the entries on both sides of it, which a node keeps until the next one. */
    private static void makeNode(Path folder, long entries) throws Exception {
        // An empty node makes all other files.
        BenchmarkJvm.run(List.of(), BenchmarkJvm.OWN_CLASS_PATH, RestartBenchmark.class, "node", folder.toString());
        SnapshotPolicy policy = SnapshotPolicy.standard();
        long kept = Math.min(entries / 2, policy.entries() / SnapshotPace.EARLY - 1);
        long first = entries - 2 * kept;
        NodeConfig config = NodeConfig.read(null, Map.of(), List.of("node.listen=" + SELF, "data.folder=" + folder));
        RaftLogConfig raft = RaftLogConfig.of(config.group(), SELF, List.of(SELF), List.of(), folder);
        LogStorageOptions options = new LogStorageOptions();
        options.setConfigurationManager(new ConfigurationManager());
        NodeLog log = new NodeLog(folder.resolve("log"));
        if (!log.init(options) || !log.reset(first)) {
            throw new IllegalStateException("the log in " + folder + " can't be written");
        }
        LongHistory history = new LongHistory();
        Ledger ledger = new Ledger();
        history.opened(ledger.apply(1, 1, history.first()).results());
        List<LogEntry> batch = new ArrayList<>();
        for (long index = 2; index <= entries; index++) {
            var entry = history.next();
            if (index <= entries - kept) {
                ledger.apply(index, 1, entry);
            }
            if (index == entries - kept) {
                GroupRestore.write(
                        folder.resolve("snapshots"), new SnapshotFile(index, 1, LedgerSnapshot.capture(ledger)), raft);
            }
            if (index >= first) {
                batch.add(logEntry(index, EntryCodec.encode(entry)));
            }
            if (batch.size() == BATCH || index == entries) {
                log.appendEntries(batch);
                batch.clear();
            }
        }
        log.shutdown();
    }

    private static LogEntry logEntry(long index, byte[] bytes) {
        LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
        entry.setId(new LogId(index, 1));
        entry.setData(ByteBuffer.wrap(bytes));
        entry.setChecksum(entry.checksum());
        return entry;
    }

    private static void makeApp(Path folder, long entries) throws Exception {
        LongHistory history = new LongHistory();
        Semaphore room = new Semaphore(BATCH);
        LocalLog log = new LocalLog(LocalLogConfig.of(folder));
        log.start(new Applier());
        ProposeCallback answered = new ProposeCallback() {
            @Override
            public void committed(long index, List<Result> results) {
                if (index == 1) {
                    history.opened(results);
                }
                room.release();
            }

            @Override
            public void failed(ProposeFailure failure, String why) {
                throw new IllegalStateException(why);
            }
        };
        for (long index = 1; index <= entries; index++) {
            room.acquire();
            long term = log.state().term();
            log.propose(EntryCodec.encode(index == 1 ? history.first() : history.next()), term, answered);
            if (index == 1) {
                room.acquire(BATCH); // the next entries name the sessions
                room.release(BATCH);
            }
        }
        room.acquire(BATCH);
        log.close();
    }

    private static final class Applier implements LogListener {

        private final Ledger ledger = new Ledger();

        @Override
        public List<Result> onCommitted(long index, long term, byte[] entry) {
            return ledger.apply(index, term, EntryCodec.decode(entry)).results();
        }

        @Override
        public void onStateChange(LogState state) {}

        @Override
        public ByteChunks takeSnapshot() {
            return ByteChunks.of(LedgerSnapshot.write(ledger));
        }

        @Override
        public void restoreSnapshot(long index, long term, ByteChunks snapshot) {
            throw new IllegalStateException("the log is not new");
        }

        @Override
        public void onFailure(Throwable cause) {
            throw new IllegalStateException(cause);
        }
    }
}

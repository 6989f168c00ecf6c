package io.nemcon.server.raft;

import com.alipay.sofa.jraft.JRaftServiceFactory;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.LogException;
import io.nemcon.node.log.LogState;
import io.nemcon.node.log.ReplicatedLog.ProposeCallback;
import io.nemcon.node.log.ReplicatedLog.ProposeFailure;
import io.nemcon.node.log.ReplicatedLog.ReadCallback;
import io.nemcon.node.log.Role;
import io.nemcon.server.raft.rpc.RaftTransport;
import io.nemcon.wire.WireEndpoint;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One node of a test, as often as it is started. */
final class TestNode {

    private final RaftLogConfig config;
    private final Network network;
    private JRaftServiceFactory storages;
    private Duration checkInterval = Watchdog.INTERVAL;
    private RaftLog log;
    private EntryRecorder recorder;

    TestNode(RaftLogConfig config, Network network) {
        this.config = config;
        this.network = network;
    }

    void useStorages(JRaftServiceFactory factory) {
        storages = factory;
    }

    void useCheckInterval(Duration interval) {
        checkInterval = interval;
    }

    void start() throws LogException {
        RaftTransport transport =
                new RaftTransport(Host.real(), network.linksOf(config.self()), LedgerVersions.OURS.newest());
        network.listen(config.self(), transport.service());
        recorder = new EntryRecorder();
        RaftLog starting = new RaftLog(Host.real(), config, transport, storages, _ -> {}, checkInterval);
        try {
            starting.start(recorder);
        } catch (LogException | RuntimeException refused) {
            network.gone(config.self());
            throw refused;
        }
        log = starting;
    }

    void stop() {
        if (log == null) {
            return;
        }
        log.close();
        log = null;
        network.gone(config.self());
    }

    boolean isRunning() {
        return log != null;
    }

    RaftLogConfig config() {
        return config;
    }

    WireEndpoint self() {
        return config.self();
    }

    RaftLog log() {
        return log;
    }

    EntryRecorder recorder() {
        return recorder;
    }

    LogState state() {
        return log.state();
    }

    boolean leads() {
        return log != null && log.state().role() == Role.LEADER;
    }

    /** What became of a proposal: its index, or what was said instead. */
    record Answer(long index, ProposeFailure failure, String why) {
        boolean committed() {
            return failure == null;
        }
    }

    CompletableFuture<Answer> propose(String entry) {
        return propose(entry, log.state().term());
    }

    CompletableFuture<Answer> propose(String entry, long term) {
        CompletableFuture<Answer> answer = new CompletableFuture<>();
        EntryRecorder present = recorder;
        log.propose(entry.getBytes(StandardCharsets.UTF_8), term, new ProposeCallback() {
            @Override
            public void committed(long index, List<Result> results) {
                present.alone("committed", () -> {});
                if (present.index() < index) {
                    present.complaints().add("committed " + index + " at " + present.index());
                }
                answered(new Answer(index, null, ""));
            }

            @Override
            public void failed(ProposeFailure failure, String why) {
                answered(new Answer(0, failure, why));
            }

            private void answered(Answer what) {
                if (!answer.complete(what)) {
                    present.complaints().add("answered twice: " + what);
                }
            }
        });
        return answer;
    }

    /** True once ready, false if it failed. */
    CompletableFuture<Boolean> read() {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        EntryRecorder present = recorder;
        log.readIndex(new ReadCallback() {
            @Override
            public void ready() {
                present.alone("ready", () -> {});
                answer.complete(true);
            }

            @Override
            public void failed(String why) {
                answer.complete(false);
            }
        });
        return answer;
    }
}

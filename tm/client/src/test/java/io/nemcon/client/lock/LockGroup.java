package io.nemcon.client.lock;

import io.nemcon.client.HostedClient;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.FinishedBranch;
import io.nemcon.core.protocol.LockAnswer;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** A node, and processes with clients of their own over it. */
final class LockGroup implements AutoCloseable {

    private final LedgerNode node;
    private final GroupChannel outside;
    private final List<Nemcon> clients = new ArrayList<>();

    LockGroup(Path folder) throws Exception {
        LedgerNodeConfig config = LedgerNodeConfig.forGroup();
        node = new LedgerNode(Host.real(), config, new LocalLog(LocalLogConfig.of(folder)), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        outside = node.channel("outside");
    }

    Nemcon client(String name) {
        return client(name, channel -> channel);
    }

    /** One that is connected in some other way. */
    Nemcon client(String name, UnaryOperator<GroupChannel> line) {
        return client(name, Host.real(), line);
    }

    /** One that also runs on a host of its own. */
    Nemcon client(String name, Host host, UnaryOperator<GroupChannel> line) {
        NemconConfig config = NemconConfig.group("127.0.0.1:1").name(name).closeTimeout(Duration.ZERO);
        Nemcon client = HostedClient.open(host, config, line.apply(node.channel(name)));
        clients.add(client);
        return client;
    }

    /** Ends the process's session, as when it was not heard of for too long. */
    void expire(String name) throws Exception {
        Answer.Sessions alive =
                (Answer.Sessions) outside.query(new Query.Sessions()).get(20, TimeUnit.SECONDS);
        SessionId session = alive.sessions().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow()
                .session();
        outside.propose(new Command.EndSession(session, EndReason.CLOSED, 0)).get(20, TimeUnit.SECONDS);
    }

    /** As an agent does. */
    void finish(BranchId branch) throws Exception {
        outside.propose(new Command.FromSession(
                        new RequestHeader(branch.gtrid().session(), 0, 0, 0),
                        new SessionCommand.Finished(List.of(new FinishedBranch(branch)))))
                .get(20, TimeUnit.SECONDS);
    }

    GroupChannel outside() {
        return outside;
    }

    List<LockAnswer.LockInfo> locks() throws Exception {
        Answer answer = outside.query(new LockQuery.Locks("", "", 100)).get(20, TimeUnit.SECONDS);
        return ((LockAnswer.Locks) answer).locks();
    }

    int waiting(String lock) throws Exception {
        return locks().stream()
                .filter(info -> info.lock().value().equals(lock))
                .mapToInt(LockAnswer.LockInfo::waiterCount)
                .sum();
    }

    /** On a thread of its own. */
    static <T> CompletableFuture<T> beside(Callable<T> work) {
        CompletableFuture<T> done = new CompletableFuture<>();
        new Thread(() -> {
                    try {
                        done.complete(work.call());
                    } catch (Exception | AssertionError failed) {
                        done.completeExceptionally(failed);
                    }
                })
                .start();
        return done;
    }

    @Override
    public void close() {
        clients.forEach(Nemcon::close);
        node.close();
    }
}

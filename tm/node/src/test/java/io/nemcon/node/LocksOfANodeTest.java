package io.nemcon.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import io.nemcon.node.log.local.LocalLogConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Locks at a node over a real log: who is told what, and when. */
class LocksOfANodeTest {

    private static final LockName STOCK = new LockName("stock");

    @TempDir
    Path folder;

    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();

    /** A process with a session. */
    private record Process(GroupChannel channel, SessionId session) {

        Result claim() throws Exception {
            LockCommand.Acquire claim = new LockCommand.Acquire(1, 0, List.of(LockWant.exclusive(STOCK)), true, 0, "");
            Command command = new Command.FromSession(new RequestHeader(session, 1, 0, 0), claim);
            return channel.propose(command).get(60, TimeUnit.SECONDS);
        }
    }

    private Process open(LedgerNode node, String name, long key) throws Exception {
        GroupChannel channel = node.channel(name);
        channel.onNews(new GroupNews() {
            @Override
            public void agentWanted(List<ResourceName> resources) {}

            @Override
            public void ownerAsked(List<Gtrid> gtrids) {}

            @Override
            public void sessionEnded(SessionId session) {
                told.add(name + " ended");
            }

            @Override
            public void lockNews(LockNews event) {
                told.add(name + " " + event.kind());
            }
        });
        Command opening = new Command.OpenSession(7, key, SessionKind.CLIENT, name, 600_000);
        SessionId session = ((Result.SessionOpened) channel.propose(opening).get(60, TimeUnit.SECONDS)).session();
        assertThat(channel.heartbeat(session).get(60, TimeUnit.SECONDS)).isTrue();
        return new Process(channel, session);
    }

    @Test
    void waiterIsNotifiedOfGrantBeforeHolderIsNotifiedOfSessionEnd() throws Exception {
        try (LedgerNode node = new LedgerNode(
                Host.real(), LedgerNodeConfig.forGroup(), new LocalLog(LocalLogConfig.of(folder)), cause -> {})) {
            node.start();
            node.leading().get(60, TimeUnit.SECONDS);
            Process holder = open(node, "holder", 1);
            Process waiter = open(node, "waiter", 2);
            assertThat(holder.claim()).isInstanceOf(Result.LockGranted.class);
            assertThat(waiter.claim()).isNotInstanceOf(Result.LockGranted.class);

            holder.channel()
                    .propose(new Command.EndSession(holder.session(), EndReason.CLOSED, 0))
                    .get(60, TimeUnit.SECONDS);

            assertThat(told.poll(60, TimeUnit.SECONDS)).isEqualTo("waiter GRANTED");
            assertThat(told.poll(60, TimeUnit.SECONDS)).isEqualTo("holder ended");
        }
    }
}

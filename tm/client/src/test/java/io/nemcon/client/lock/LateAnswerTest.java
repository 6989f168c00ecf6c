package io.nemcon.client.lock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.nemcon.client.Nemcon;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.LockCommand;
import io.nemcon.core.protocol.LockQuery;
import io.nemcon.core.protocol.Result;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests for locks, and the answers to them, arrive later than those that followed them. */
class LateAnswerTest {

    @TempDir
    Path folder;

    /** Lets claims pass when it is told so, and the answer to the first question about them after that. */
    private static final class SlowLine {
        final CompletableFuture<Void> claimsPass = new CompletableFuture<>();
        final CompletableFuture<Void> answersPass = new CompletableFuture<>();
        final CompletableFuture<Object> firstAnswer = new CompletableFuture<>();

        GroupChannel around(GroupChannel channel) {
            return (GroupChannel) Proxy.newProxyInstance(
                    GroupChannel.class.getClassLoader(), new Class<?>[] {GroupChannel.class}, (proxy, method, with) -> {
                        if (method.getName().equals("propose")
                                && with[0] instanceof Command.FromSession from
                                && from.body() instanceof LockCommand.Acquire) {
                            return claimsPass.thenCompose(pass -> channel.propose(from));
                        }
                        if (method.getName().equals("query") && with[0] instanceof LockQuery.Claims claims) {
                            return channel.query(claims).thenCompose(answer -> {
                                firstAnswer.complete(answer);
                                return answersPass.thenApply(pass -> answer);
                            });
                        }
                        try {
                            return method.invoke(channel, with);
                        } catch (InvocationTargetException failed) {
                            throw failed.getCause();
                        }
                    });
        }
    }

    @Test
    void aClaimIsNotTakenForLostByAnAnswerThatIsOlder() throws Exception {
        try (LockGroup group = new LockGroup(folder)) {
            Nemcon holder = group.client("holder");
            DistributedLock held = holder.locks().lock("x");
            held.lock();
            SlowLine line = new SlowLine();
            Nemcon waiter = group.client("waiter", line::around);
            CompletableFuture<Long> token = LockGroup.beside(() -> {
                DistributedLock lock = waiter.locks().lock("x");
                lock.lock();
                return lock.token();
            });
            line.firstAnswer.get(60, TimeUnit.SECONDS);
            line.claimsPass.complete(null);
            await().untilAsserted(() -> assertThat(group.waiting("x")).isEqualTo(1));

            line.answersPass.complete(null);
            held.unlock();

            assertThat(token.get(60, TimeUnit.SECONDS)).isPositive();
        }
    }

    @Test
    void aLateCopyOfARequestThatALeaderRefusedWithoutLoggingItKeepsNoLock() throws Exception {
        try (LockGroup group = new LockGroup(folder)) {
            CompletableFuture<Command> refused = new CompletableFuture<>();
            Nemcon client = group.client("client", channel -> new ForwardingGroupChannel(channel) {
                @Override
                public CompletableFuture<Result> propose(Command command) {
                    if (command instanceof Command.FromSession from && from.body() instanceof LockCommand.Acquire) {
                        refused.complete(command);
                        return CompletableFuture.completedFuture(new Result.Refused("no room"));
                    }
                    return super.propose(command);
                }
            });
            assertThatThrownBy(client.locks().lock("x")::lock).hasMessageContaining("no room");

            group.outside().propose(refused.get()).get(60, TimeUnit.SECONDS);

            await().untilAsserted(() -> assertThat(group.locks()).isEmpty());
        }
    }
}

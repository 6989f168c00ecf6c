package io.nemcon.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.agent.internal.CounterReader;
import io.nemcon.agent.internal.CounterRows;
import io.nemcon.agent.internal.RepeatableStep;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.DeciderQuery;
import io.nemcon.node.LedgerNode;
import io.nemcon.node.LedgerNodeConfig;
import io.nemcon.node.host.Host;
import io.nemcon.node.log.local.LocalLog;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No work begins in a database if the group refuses a question of the check for a restore or a copy. */
class RefusedChecksTest {

    private static final ResourceName STOCK = new ResourceName("stock");

    private LedgerNode node;
    private FakeClientProcess process;
    private ParticipantAgent agent;

    @BeforeEach
    void start() throws Exception {
        node = new LedgerNode(Host.real(), LedgerNodeConfig.forGroup(), LocalLog.inMemory(), cause -> {});
        node.start();
        node.leading().get(20, TimeUnit.SECONDS);
        process = new FakeClientProcess(node, "shop", 1);
        agent = ParticipantAgent.of(process);
    }

    @AfterEach
    void stop() {
        agent.close();
        node.close();
    }

    private String check(boolean showsLostCommits) {
        return agent.refusal(STOCK, new Database(showsLostCommits), () -> "server 1");
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                DeciderQuery.Servers.class,
                DeciderQuery.LogPosition.class,
                DeciderQuery.Counters.class,
                DeciderQuery.ReportsAwaited.class
            })
    void theRefusalIsTheReasonUntilTheGroupAnswers(Class<?> question) {
        process.refusedQueries = question::isInstance;
        assertThat(check(true)).contains("can't be used", "not allowed");

        process.refusedQueries = query -> false;
        assertThat(check(true)).isEmpty();
    }

    @Test
    void aDatabaseThatMayBeUsedWithoutAnAnswerMayNotBeUsedAfterARefusal() {
        process.coordinatorUnreachable = true;
        assertThat(check(false)).isEmpty();

        process.coordinatorUnreachable = false;
        process.refusedQueries = DeciderQuery.Servers.class::isInstance;
        assertThat(check(false)).contains("not allowed");
    }

    private record Database(boolean showsLostCommits)
            implements Position<RuntimeException>,
                    CounterReader.Owner<RuntimeException>,
                    CounterReader<RuntimeException> {

        @Override
        public long run() {
            return 7;
        }

        @Override
        public CounterReader<RuntimeException> counters() {
            return this;
        }

        @Override
        public CounterRows readCounters() {
            return null;
        }

        @Override
        public void repeat(RepeatableStep step) {
            throw new AssertionError("this process has made no step");
        }

        @Override
        public boolean needsStoredId(String previousIdentity, String identity) {
            return false;
        }

        @Override
        public long take() {
            return 100;
        }
    }
}

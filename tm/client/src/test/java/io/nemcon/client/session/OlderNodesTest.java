package io.nemcon.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.group.EmbeddedGroup;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import io.nemcon.node.ForwardingGroupChannel;
import io.nemcon.node.GroupChannel;
import io.nemcon.node.GroupException;
import io.nemcon.node.host.Host;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client with nodes of a release that does not know all of its queries. */
class OlderNodesTest {

    private final List<Query> answered = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theStatusIsAskedForOnlyIfNodesDoNotTellTheGroupsIdAlone(boolean older) {
        Duration timeout = Duration.ofSeconds(60);
        GroupChannel channel = new ForwardingGroupChannel(EmbeddedGroup.inMemory(Host.real(), "app", timeout)) {
            @Override
            public CompletableFuture<Answer> query(Query query) {
                if (older && query instanceof Query.Group) {
                    return CompletableFuture.failedFuture(
                            new GroupException(GroupException.Knowledge.REFUSED, "unknown query"));
                }
                answered.add(query);
                return super.query(query);
            }
        };

        try (channel) {
            Sessions.open(Host.real(), channel, new SessionConfig("app", timeout, timeout))
                    .close();
        }

        assertThat(answered).containsExactly(older ? new Query.Status() : new Query.Group());
    }
}

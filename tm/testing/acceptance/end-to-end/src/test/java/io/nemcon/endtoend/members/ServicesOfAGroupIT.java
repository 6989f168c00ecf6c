package io.nemcon.endtoend.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.registry.OwnInstance;
import io.nemcon.client.registry.Registration;
import io.nemcon.client.registry.ServiceDirectory;
import io.nemcon.client.registry.ServiceListener;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.Removal;
import io.nemcon.endtoend.EndToEnd;
import io.nemcon.harness.group.TmGroup;
import io.nemcon.harness.group.TmNodeProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The registry of a group of three nodes, over real connections, while each node dies in turn. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class ServicesOfAGroupIT extends EndToEnd {

    private TmGroup group;

    @BeforeEach
    void start() throws Exception {
        group = teardown.add(TmGroup.start(folder, 3)).awaitAllNodes();
    }

    private Nemcon client(String name) {
        return Nemcon.open(NemconConfig.group(group.endpoints()).name(name).requestTimeout(GroupClients.TIMEOUT));
    }

    /** Every change that was told, and the state again if anything may have been missed. */
    private static final class Diary implements ServiceListener {

        private final List<String> lines = new CopyOnWriteArrayList<>();

        @Override
        public void state(List<RegisteredInstance> instances) {
            lines.add("state of " + instances.size());
        }

        @Override
        public void changed(RegisteredInstance instance) {
            lines.add("+" + instance.key().id());
        }

        @Override
        public void removed(InstanceKey instance, Removal reason) {
            lines.add("-" + instance.id());
        }
    }

    @Test
    void aWatchMissesNothingWhileNodesComeAndGo() throws Exception {
        try (Nemcon shop = client("shop");
                Nemcon stock = client("stock")) {
            Diary diary = new Diary();
            List<String> expected = new ArrayList<>(List.of("state of 0"));
            try (AutoCloseable watch = shop.registry().watch("stock", diary)) {
                eventually().until(() -> !diary.lines.isEmpty());
                for (int i = 0; i < 3; i++) {
                    TmNodeProcess node = group.nodes().get(i);
                    node.process().close();
                    stock.registry()
                            .register(Registration.of("stock", "host:" + i))
                            .close();
                    expected.addAll(List.of("+host:" + i, "-host:" + i));
                    node.startAgain();
                    group.awaitStatus(node);
                    eventually().untilAsserted(() -> assertThat(diary.lines).isEqualTo(expected));
                }
            }
        }
    }

    @Test
    @Tag("release")
    void whoeverLosesHisSessionIsRegisteredAgainByHimself() throws Exception {
        try (Nemcon shop = client("shop");
                Nemcon stock = client("stock");
                ServiceDirectory directory = shop.registry().directory("stock", "")) {
            OwnInstance own = stock.registry().register(Registration.of("stock", "host:1"));
            eventually().until(() -> directory.instances().size() == 1);
            SessionId first = directory.choose().session();
            end(first);
            eventually()
                    .untilAsserted(() -> assertThat(directory.instances())
                            .singleElement()
                            .extracting(RegisteredInstance::session)
                            .isNotEqualTo(first));
            eventually().until(own::isRegistered);
        }
        try (Nemcon other = client("other")) {
            assertThat(other.registry().instances("stock")).isEmpty();
        }
    }

    /** As if its lease had run out, but at once. */
    private void end(SessionId session) throws Exception {
        teardown.add(GroupClients.connect(group.nodes()))
                .propose(new Command.EndSession(session, EndReason.CLOSED, 0))
                .get(60, TimeUnit.SECONDS);
    }
}

package io.nemcon.client.registry;

import static io.nemcon.client.session.Interleavings.SCHEDULES;
import static io.nemcon.client.session.Interleavings.require;

import io.nemcon.client.session.Interleavings;
import io.nemcon.core.id.ServiceName;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.Removal;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.lincheck.Lincheck;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A listener that is called while more is told, under the interleavings that Lincheck's model checker goes through. */
@Tag("release")
class ListenerCallsInterleavingsIT {

    private static final ServiceName ORDERS = new ServiceName("orders");

    /** A thread for each task, as if none was ever free for a second one. */
    private static final class Threads implements Host.Workforce {
        private final List<Thread> started = new ArrayList<>();

        @Override
        public boolean execute(Runnable task) {
            Thread thread = new Thread(task);
            started.add(thread);
            thread.start();
            return true;
        }

        @Override
        public void close() {}

        void join() {
            for (Thread thread : started) {
                Interleavings.join(thread);
            }
        }
    }

    private static Change removed(String id) {
        return new Change.InstanceRemoved(new InstanceKey(ORDERS, id), Removal.DEREGISTERED);
    }

    @Test
    void aListenerHearsEverythingInOrderAndOneThingAtATime() {
        Lincheck.runConcurrentTest(SCHEDULES, () -> {
            List<String> heard = new ArrayList<>();
            Threads threads = new Threads();
            ListenerCalls calls = new ListenerCalls(
                    threads,
                    new ServiceListener() {
                        @Override
                        public void state(List<RegisteredInstance> instances) {
                            heard.add("state");
                        }

                        @Override
                        public void changed(RegisteredInstance instance) {}

                        @Override
                        public void removed(InstanceKey instance, Removal reason) {
                            heard.add(instance.id());
                        }
                    },
                    () -> heard.add("state wanted"));
            calls.told(false, List.of(removed("1")));
            calls.told(false, List.of(removed("2"), removed("3")));
            calls.told(false, List.of(removed("4")));
            threads.join();
            require(heard.equals(List.of("1", "2", "3", "4")), "it heard " + heard);
        });
    }
}

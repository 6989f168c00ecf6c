package io.nemcon.node.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.ServiceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Change;
import io.nemcon.core.protocol.Health;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.InstanceKey;
import io.nemcon.core.protocol.Life;
import io.nemcon.core.protocol.RegisteredInstance;
import io.nemcon.core.protocol.Removal;
import io.nemcon.core.protocol.Topics;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A watcher knows the state at its point, whichever node serves it and however slow it is. No change is lost, told
 * twice or out of order, and silence is noticed.
 */
class WatchesTest {

    private static final long HISTORY = 7;
    private static final int KEPT = 8;
    private static final Topics ALL = Topics.services("");

    /** The log as all nodes apply it. */
    private final List<List<Change>> log = new ArrayList<>();

    /** One node of the group. */
    private final class Node {

        private final OneThread host = new OneThread();
        private final Watches watches;
        private int applied;

        /** Whether it has started, and not yet read its log. */
        private boolean starting;

        Node() {
            this(KEPT);
        }

        /** @param kept so many changes are its history */
        Node(int kept) {
            watches = new Watches(
                    host,
                    () -> starting ? 0 : HISTORY,
                    (topics, taker) -> {
                        if (!starting) {
                            taker.take(new WatchPoint(HISTORY, index()), stateAt(index(), topics));
                        }
                    },
                    new ChangeHistory(kept, 10_000_000));
        }

        private long index() {
            return applied;
        }

        void applyAll() {
            while (applied < log.size()) {
                List<Change> changes = log.get(applied);
                applied++;
                if (!changes.isEmpty()) {
                    watches.applied(applied, changes);
                }
            }
        }

        void work() {
            host.work();
            host.pass(2_000_000_000L);
            watches.tick();
            host.work();
        }

        void mark() {
            watches.reached(applied);
            host.work();
        }
    }

    private List<Change> stateAt(long index, Topics topics) {
        Map<String, Change> state = new TreeMap<>();
        for (List<Change> entry : log.subList(0, (int) index)) {
            entry.forEach(change -> put(state, change));
        }
        return state.values().stream()
                .filter(change -> topics.contain(change.topic()))
                .toList();
    }

    private static void put(Map<String, Change> state, Change change) {
        String key = change.topic() + " " + change.key();
        if (change instanceof Change.InstanceRemoved) {
            state.remove(key);
        } else {
            state.put(key, change);
        }
    }

    /** Somebody who watches, and remembers what he was told. */
    private final class Person implements WatchListener {

        private final Topics topics;
        private final Map<String, Change> known = new TreeMap<>();
        private final List<Change> part = new ArrayList<>();
        private final List<Change> told = new ArrayList<>();
        private boolean partIsFresh;
        private WatchPoint point = WatchPoint.NOWHERE;
        private int freshStates;
        private boolean busy;
        private String lost = "";

        Person(Topics topics) {
            this.topics = topics;
        }

        @Override
        public boolean told(WatchNews event) {
            if (busy) {
                return false;
            }
            if (event.fresh()) {
                part.clear();
                partIsFresh = true;
            }
            part.addAll(event.changes());
            if (event.complete()) {
                count(event.point());
            }
            return true;
        }

        private void count(WatchPoint now) {
            assertThat(now.index()).as("points only rise").isGreaterThanOrEqualTo(point.index());
            if (partIsFresh) {
                known.clear();
                freshStates++;
            }
            part.forEach(change -> put(known, change));
            told.addAll(part);
            part.clear();
            partIsFresh = false;
            point = now;
            assertThat(known.values()).as("known at %s", point).containsExactlyElementsOf(stateAt(now.index(), topics));
        }

        @Override
        public void lost(String why, boolean refused) {
            lost = why;
        }

        /** As after a broken connection: what was not complete is forgotten. */
        Watch watch(Node node) {
            part.clear();
            partIsFresh = false;
            return node.watches.open(this, topics, point, this);
        }
    }

    private static Change up(String service, int id, int version) {
        Instance instance = new Instance(
                new InstanceKey(new ServiceName(service), "i" + id),
                "host:" + version,
                100,
                "",
                List.of(),
                Map.of(),
                Health.UP,
                Life.SESSION,
                0);
        return new Change.InstanceChanged(new RegisteredInstance(instance, new SessionId(1), false, 0, 0));
    }

    private static Change gone(String service, int id) {
        return new Change.InstanceRemoved(new InstanceKey(new ServiceName(service), "i" + id), Removal.DEREGISTERED);
    }

    @Test
    void watcherGetsInitialStateAndThenEachChangeOnce() {
        Node node = new Node();
        log.add(List.of(up("cart", 1, 1), up("search", 1, 1)));
        node.applyAll();
        Person person = new Person(Topics.service(new ServiceName("cart")));
        person.watch(node);
        node.work();
        log.add(List.of(up("search", 2, 1)));
        log.add(List.of(up("cart", 2, 1)));
        log.add(List.of(gone("cart", 1)));
        node.applyAll();
        node.work();

        assertThat(person.told).containsExactly(up("cart", 1, 1), up("cart", 2, 1), gone("cart", 1));
        assertThat(person.freshStates).isEqualTo(1);
    }

    @Test
    void watcherThatThrowsIsDroppedAndOthersGetAllChanges() {
        Node node = new Node();
        List<WatchNews> toldToFailing = new ArrayList<>();
        node.watches.open("somebody", ALL, WatchPoint.NOWHERE, new WatchListener() {
            @Override
            public boolean told(WatchNews event) {
                toldToFailing.add(event);
                throw new IllegalStateException("its own fault");
            }

            @Override
            public void lost(String why, boolean refused) {}
        });
        Person person = new Person(ALL);
        person.watch(node);
        log.add(List.of(up("cart", 1, 1)));
        node.applyAll();
        node.work();
        log.add(List.of(up("cart", 2, 1)));
        node.applyAll();
        node.work();

        assertThat(person.told).containsExactly(up("cart", 1, 1), up("cart", 2, 1));
        assertThat(toldToFailing).hasSize(1);
    }

    @Test
    void watcherResumingOnAnotherNodeGetsMissedChanges() {
        Node one = new Node();
        Node other = new Node();
        log.add(List.of(up("cart", 1, 1)));
        one.applyAll();
        other.applyAll();
        Person person = new Person(ALL);
        person.watch(one).close();
        one.work();
        assertThat(person.told).isEmpty();
        Watch watch = person.watch(one);
        one.work();
        watch.close();
        one.work();

        log.add(List.of(up("cart", 2, 1)));
        log.add(List.of(gone("cart", 2)));
        other.applyAll();
        person.watch(other);
        other.work();

        assertThat(person.told).containsExactly(up("cart", 1, 1), up("cart", 2, 1), gone("cart", 2));
        assertThat(person.freshStates).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void startingNodeDeliversMissedChangesAfterReplayingItsLog(boolean fromSnapshot) {
        Node one = new Node();
        log.add(List.of(up("cart", 1, 1)));
        one.applyAll();
        Person person = new Person(ALL);
        Watch watch = person.watch(one);
        one.work();
        watch.close();
        one.work();
        log.add(List.of(up("cart", 2, 1)));
        log.add(List.of(gone("cart", 2)));

        Node started = new Node();
        started.starting = true;
        person.watch(started);
        started.work();
        started.starting = false;
        if (fromSnapshot) {
            started.applied = 1;
            started.watches.restored(1);
        }
        started.applyAll();
        started.work();

        assertThat(person.told).containsExactly(up("cart", 1, 1), up("cart", 2, 1), gone("cart", 2));
        assertThat(person.freshStates).isEqualTo(1);
    }

    @Test
    void watcherGetsFullStateIfMissedChangesWereEvicted() {
        Node node = new Node();
        Person person = new Person(ALL);
        Watch watch = person.watch(node);
        node.work();
        watch.close();
        for (int i = 0; i < 3 * KEPT; i++) {
            log.add(List.of(up("cart", 1, i)));
        }
        node.applyAll();
        node.work();
        person.watch(node);
        node.work();

        assertThat(person.freshStates).isEqualTo(2);
        assertThat(person.point.index()).isEqualTo(log.size());
    }

    @Test
    void slowWatcherDoesNotBlockOthersAndCatchesUpLater() {
        Node node = new Node();
        Person slow = new Person(ALL);
        Person quick = new Person(ALL);
        slow.watch(node);
        quick.watch(node);
        node.work();
        slow.busy = true;
        log.add(List.of(up("cart", 1, 1)));
        log.add(List.of(up("cart", 2, 1)));
        node.applyAll();
        node.work();
        assertThat(quick.point.index()).isEqualTo(2);
        assertThat(slow.point.index()).isZero();

        slow.busy = false;
        node.work();
        assertThat(slow.told).isEqualTo(quick.told).hasSize(2);
    }

    @Test
    void progressNotificationAdvancesWatcherWithoutMatchingChanges() {
        Node node = new Node();
        Person person = new Person(Topics.service(new ServiceName("cart")));
        person.watch(node);
        node.work();
        for (int i = 0; i < 3; i++) {
            log.add(List.of(up("search", i, 1)));
        }
        node.applyAll();
        node.work();
        assertThat(person.point.index()).isZero();
        node.mark();
        assertThat(person.point.index()).isEqualTo(3);
        assertThat(person.told).isEmpty();
    }

    @Test
    void watchPositionFromAnotherGroupLeadsToFullState() {
        Node node = new Node();
        log.add(List.of(up("cart", 1, 1)));
        node.applyAll();
        Person person = new Person(ALL);
        node.watches.open(person, ALL, new WatchPoint(HISTORY + 1, 1), person);
        node.work();

        assertThat(person.freshStates).isEqualTo(1);
        assertThat(person.told).hasSize(1);
    }

    /** One entry ends a session with thousands of instances: its changes come in parts and count as one. */
    @Test
    void allChangesOfLargeEntryReachWatcher() {
        Node node = new Node();
        Person person = new Person(ALL);
        List<Change> many = new ArrayList<>();
        for (int i = 0; i < 2_500; i++) {
            many.add(up("cart", i, 1));
        }
        log.add(many);
        node.applyAll();
        person.watch(node);
        node.work();

        assertThat(person.known).hasSize(2_500);
    }

    @Test
    void fullBatchOfChangesTakesEffectEvenIfRestOfEntryIsFilteredOut() {
        Node node = new Node(10_000);
        Person person = new Person(Topics.service(new ServiceName("cart")));
        person.watch(node);
        node.work();
        List<Change> many = new ArrayList<>();
        for (int bytes = 0; bytes < Watcher.PART_BYTES_MAX; ) { // one part is full just there
            many.add(up("cart", many.size(), 1));
            bytes += many.get(0).sizeBytes();
        }
        many.add(up("search", 1, 1));
        log.add(many);
        node.applyAll();
        node.work();

        assertThat(person.known).hasSize(many.size() - 1);
        assertThat(person.freshStates).isEqualTo(1);
    }

    @Test
    void watchesBeyondConnectionLimitAreRefusedWithNameOfLimit() {
        Node node = new Node();
        Person person = new Person(ALL);
        for (int i = 0; i <= Watches.WATCHES_PER_OWNER_MAX; i++) {
            person.watch(node);
        }
        node.work();
        assertThat(person.lost).contains("watchesPerConnectionMax of 1000");
        assertThat(node.watches.size()).isEqualTo(Watches.WATCHES_PER_OWNER_MAX);
        node.watches.closed(person);
        node.work();
        assertThat(node.watches.size()).isZero();
    }

    /** Nodes that lag, restart and overflow; watchers that are busy and move from one node to another. */
    @Test
    void watcherStateMatchesLogAtEveryPositionUnderRandomEvents() {
        int freshStates = 0;
        int points = 0;
        for (int seed = 1; seed <= 60; seed++) {
            log.clear();
            Random random = new Random(seed);
            List<Node> nodes = List.of(new Node(), new Node(), new Node());
            List<Person> people = List.of(
                    new Person(ALL),
                    new Person(Topics.services("c")),
                    new Person(Topics.service(new ServiceName("cart"))));
            IdentityHashMap<Person, Watch> watches = new IdentityHashMap<>();
            for (int step = 0; step < 300; step++) {
                Node node = nodes.get(random.nextInt(3));
                Person person = people.get(random.nextInt(3));
                switch (random.nextInt(8)) {
                    case 0, 1 -> log.add(entry(random));
                    case 2, 3 -> node.applyAll();
                    case 4 -> node.work();
                    case 5 -> person.busy = random.nextInt(3) == 0;
                    case 6 -> node.host.full = random.nextInt(4) == 0;
                    default -> {
                        Watch old = watches.get(person);
                        if (old != null) {
                            old.close();
                            nodes.forEach(one -> {
                                one.host.full = false;
                                one.work();
                            });
                        }
                        node.applyAll(); // a node tells watchers of what it has confirmed
                        watches.put(person, person.watch(node));
                    }
                }
            }
            for (Node node : nodes) {
                node.host.full = false;
                people.forEach(person -> person.busy = false);
                node.applyAll();
                node.work();
                node.work();
                node.mark();
            }
            for (Person person : people) {
                if (watches.containsKey(person)) {
                    assertThat(person.point.index()).as("seed %s", seed).isEqualTo(log.size());
                }
                freshStates += person.freshStates;
                points += person.told.size();
            }
        }
        assertThat(freshStates).isGreaterThan(300);
        assertThat(points).isGreaterThan(1_000);
    }

    private static List<Change> entry(Random random) {
        List<Change> changes = new ArrayList<>();
        for (int i = random.nextInt(4); i > 0; i--) {
            String service = List.of("cart", "checkout", "search").get(random.nextInt(3));
            int id = random.nextInt(4);
            changes.add(random.nextInt(3) == 0 ? gone(service, id) : up(service, id, random.nextInt(100)));
        }
        return changes;
    }
}

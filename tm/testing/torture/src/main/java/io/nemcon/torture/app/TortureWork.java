package io.nemcon.torture.app;

import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.database.BankDatabase;
import io.nemcon.harness.database.BankLogin;
import io.nemcon.torture.history.ListOp;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;

/**
 * The work of transactions before their end. Thread-safe.
 *
 * <p>Every row is locked before it is read or written, and always in the same order, the first database's before the
 * second's. So there is no deadlock that spans several, and all transactions can be put into one order unless a lock is
 * released too early.
 */
final class TortureWork {

    private static final int AMOUNT_MAX = 100;
    private static final int APPENDS_MAX = 3;
    private static final int READS_MAX = 2;

    private final List<DataSource> databases;
    private final List<String> names;
    private final IncarnationConfig config;
    private final AtomicLong nextElement;

    TortureWork(List<DataSource> databases, IncarnationConfig config) {
        this.databases = List.copyOf(databases);
        this.names = config.logins().stream().map(BankLogin::database).toList();
        this.config = config;
        this.nextElement = new AtomicLong(config.firstElement());
    }

    /** Moves money between one account of each database. */
    void transfer(Gtrid gtrid) throws SQLException {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int sum = 0;
        for (DataSource database : databases.subList(0, databases.size() - 1)) {
            int amount = random.nextInt(1, AMOUNT_MAX + 1) * (random.nextBoolean() ? 1 : -1);
            move(database, gtrid, amount);
            sum += amount;
        }
        move(databases.get(databases.size() - 1), gtrid, -sum);
    }

    private void move(DataSource database, Gtrid gtrid, int amount) throws SQLException {
        try (Connection connection = database.getConnection()) {
            BankDatabase.move(connection, gtrid, ThreadLocalRandom.current().nextInt(1, config.accounts() + 1), amount);
        }
    }

    /**
     * Appends to some lists and reads others.
     *
     * @param done gets each operation; an append before it is tried
     */
    void lists(List<ListOp> done) throws SQLException {
        for (Map.Entry<Place, Boolean> one : plan().entrySet()) {
            Place place = one.getKey();
            String list = names.get(place.database()) + "/" + place.list();
            try (Connection connection = databases.get(place.database()).getConnection()) {
                if (one.getValue()) {
                    long element = nextElement.getAndIncrement();
                    done.add(ListOp.append(list, element, null));
                    List<Long> seen = Lists.append(connection, place.list(), element);
                    done.set(done.size() - 1, ListOp.append(list, element, seen));
                } else {
                    done.add(ListOp.read(list, read(connection, place)));
                }
            }
        }
    }

    /**
     * In undo mode a row may be unlocked while the transaction that changed it is undecided. Only a write waits for
     * that, so this writes the value that is there before it reads.
     */
    private List<Long> read(Connection connection, Place place) throws SQLException {
        if (config.first().isInUndoMode()) {
            Lists.touch(connection, place.list());
        }
        return Lists.read(connection, place.list());
    }

    /** Appends to a list in each database. The caller has to hold the lock that protects them. */
    void guarded(int number, List<ListOp> done) throws SQLException {
        int list = config.lists().ofGuarded(number);
        for (int i = 0; i < databases.size(); i++) {
            long element = nextElement.getAndIncrement();
            String name = names.get(i) + "/" + list;
            done.add(ListOp.append(name, element, null));
            try (Connection connection = databases.get(i).getConnection()) {
                List<Long> seen = Lists.appendToRead(connection, list, element);
                done.set(done.size() - 1, ListOp.append(name, element, seen));
            }
        }
    }

    int anyGuarded() {
        return config.lists().anyGuarded(ThreadLocalRandom.current());
    }

    private record Place(int database, int list) {}

    /** Chooses lists, in the order in which they are to be locked, and whether to append to each. */
    private Map<Place, Boolean> plan() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        Map<Place, Boolean> plan =
                new TreeMap<>(Comparator.comparingInt(Place::database).thenComparingInt(Place::list));
        List<Boolean> appends = new ArrayList<>();
        for (int i = random.nextInt(READS_MAX + 1); i > 0; i--) {
            appends.add(false);
        }
        for (int i = random.nextInt(1, APPENDS_MAX + 1); i > 0; i--) {
            appends.add(true); // last, so that a list drawn twice is appended to
        }
        for (boolean append : appends) {
            plan.put(new Place(random.nextInt(databases.size()), config.lists().any(random)), append);
        }
        return plan;
    }
}

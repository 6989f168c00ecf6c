package io.nemcon.torture.point;

import io.nemcon.client.DecidedBy;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.jta.RolledBackException;
import io.nemcon.client.lock.DistributedLock;
import io.nemcon.client.lock.LockException;
import io.nemcon.client.lock.LockingTransaction;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.xa.NemconDataSource;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An app that does with locks and two databases what its parent says: {@code THREAD NUMBER VERB ARGUMENTS}, answered
 * with {@code said NUMBER WORDS}. Each thread does one thing after the other. It can be armed, see {@link Parent}.
 */
public final class LockingApp {

    public static final String SAID = "said";

    /** Shorter than what any test waits for. */
    public static final Duration SESSION_TTL = Duration.ofSeconds(3);

    private static final Duration TRANSACTION_TIMEOUT = Duration.ofMinutes(3);
    private static final long HOUR_MS = 3_600_000;

    private final Nemcon nemcon;
    private final LockingTransaction tx;
    private final List<NemconDataSource> databases;
    private final Map<String, ExecutorService> threads = new ConcurrentHashMap<>();

    private LockingApp(Nemcon nemcon, List<NemconDataSource> databases) {
        this.nemcon = nemcon;
        this.tx = nemcon.userTransaction();
        this.databases = databases;
    }

    /** @param arguments name, endpoints, then {@code NAME=URL} of each database */
    public static void main(String[] arguments) throws SQLException, InterruptedException {
        NemconConfig group = NemconConfig.group(arguments[1])
                .name(arguments[0])
                .sessionTtl(SESSION_TTL)
                .decidedBy(DecidedBy.GROUP) // without a lock too
                .transactionTimeout(TRANSACTION_TIMEOUT);
        Nemcon nemcon = Nemcon.open(group);
        List<NemconDataSource> databases = new ArrayList<>();
        for (int i = 2; i < arguments.length; i++) {
            String[] database = arguments[i].split("=", 2);
            databases.add(NemconDataSource.builder(nemcon, database[0])
                    .url(database[1])
                    .user(DatabaseKind.POSTGRESQL_USER)
                    .connectionTimeout(Duration.ofSeconds(5))
                    .build());
        }
        Parent.listen(new LockingApp(nemcon, databases)::take);
        Parent.say(Parent.READY);
        Thread.currentThread().join(); // until the parent is gone
    }

    private void take(String line) {
        String[] words = line.split(" ");
        threads.computeIfAbsent(words[0], name -> Executors.newSingleThreadExecutor())
                .execute(() -> Parent.say(
                        SAID + " " + words[1] + " " + answer(words[2], Arrays.copyOfRange(words, 3, words.length))));
    }

    private String answer(String verb, String[] arguments) {
        try {
            return String.valueOf(does(verb, arguments));
        } catch (LockException told) {
            return told.kind().toString();
        } catch (RolledBackException told) {
            return told.reason().toString();
        } catch (Exception other) {
            return other.toString().replace('\n', ' ');
        }
    }

    private @Nullable Object does(String verb, String[] arguments) throws Exception {
        return switch (verb) {
            case "begin" -> done(tx::begin);
            case "rely" -> done(() -> tx.lock(arguments));
            case "read" -> balances();
            case "write" -> done(() -> write(arguments[0]));
            case "commit" -> done(tx::commit);
            case "fence" -> changed("SET token = %1$d WHERE id = 1 AND token < %1$d", arguments[0]);
            case "store" ->
                changed(
                        "SET balance = " + Integer.parseInt(arguments[1]) + " WHERE id = 1 AND token = %d",
                        arguments[0]);
            case "lead" -> nemcon.locks().election(arguments[0]).stand("").get().token();
            case "share" -> locked(nemcon.locks().shared(arguments[0]), HOUR_MS);
            case "unshare" -> done(nemcon.locks().shared(arguments[0])::unlock);
            case "lock" -> locked(nemcon.locks().all(arguments), HOUR_MS);
            case "try" -> locked(nemcon.locks().lock(arguments[0]), Long.parseLong(arguments[1]));
            case "reserve" ->
                done(nemcon.locks().lock(arguments[0], Duration.ofMillis(Long.parseLong(arguments[1])), "")::lock);
            case "unlock" -> done(nemcon.locks().all(arguments)::unlock);
            case "holds" -> nemcon.locks().lock(arguments[0]).isValid(Duration.ofMillis(1));
            case "flicker" -> flicker(nemcon.locks().lock(arguments[0]), Integer.parseInt(arguments[1]));
            default -> throw new IllegalArgumentException(verb);
        };
    }

    private interface Step {
        void run() throws Exception;
    }

    private static String done(Step step) throws Exception {
        step.run();
        return "done";
    }

    /** The token; 0 if it is not free in time. */
    private static long locked(DistributedLock lock, long millis) throws InterruptedException {
        return lock.tryLock(millis, TimeUnit.MILLISECONDS) ? lock.token() : 0;
    }

    /**
     * Waits for it about as long as it takes, again and again, so that it often gives up at the moment of the grant;
     * how often it got it.
     */
    private static int flicker(DistributedLock lock, int times) throws InterruptedException {
        int got = 0;
        long timeoutMs = 1;
        for (int i = 0; i < times; i++) {
            if (lock.tryLock(timeoutMs, TimeUnit.MILLISECONDS)) {
                got++;
                lock.unlock();
                timeoutMs = Math.max(1, timeoutMs / 2);
            } else {
                timeoutMs *= 2;
            }
        }
        return got;
    }

    /** Plain reads, one a database. */
    private String balances() throws SQLException {
        StringJoiner all = new StringJoiner(",");
        for (NemconDataSource database : databases) {
            try (Connection connection = database.getConnection();
                    Statement query = connection.createStatement();
                    ResultSet row = query.executeQuery("SELECT balance FROM account WHERE id = 1")) {
                row.next();
                all.add(row.getString(1));
            }
        }
        return all.toString();
    }

    /**
     * One statement on the first database, with the thread's token of that lock in it; how many accounts it has
     * changed.
     */
    private int changed(String update, String lock) throws SQLException {
        long token = nemcon.locks().lock(lock).token();
        try (Connection connection = databases.get(0).getConnection();
                Statement statement = connection.createStatement()) {
            return statement.executeUpdate("UPDATE account " + String.format(Locale.ROOT, update, token));
        }
    }

    private void write(String balance) throws SQLException {
        for (NemconDataSource database : databases) {
            try (Connection connection = database.getConnection();
                    Statement update = connection.createStatement()) {
                update.executeUpdate("UPDATE account SET balance = " + Integer.parseInt(balance) + " WHERE id = 1");
            }
        }
    }
}

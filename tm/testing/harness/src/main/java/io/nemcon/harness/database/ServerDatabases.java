package io.nemcon.harness.database;

import io.nemcon.fixtures.database.DatabaseStartException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** Two database servers that this process starts. */
public final class ServerDatabases implements BankDatabases {

    private final BankServer first;
    private final BankServer second;

    private ServerDatabases(BankServer first, BankServer second) {
        this.first = first;
        this.second = second;
    }

    /**
     * Starts both at once, since a start mostly waits for the disk.
     *
     * @param clients connections that apps may open to each
     */
    public static ServerDatabases start(Path folder, int clients, DatabaseKind firstKind, DatabaseKind secondKind)
            throws IOException {
        return start(folder, clients, 0, firstKind, secondKind);
    }

    /**
     * @param branches number that may be prepared in each at a time, in addition to those whose connections wait for
     *     them
     */
    public static ServerDatabases start(
            Path folder, int clients, int branches, DatabaseKind firstKind, DatabaseKind secondKind)
            throws IOException {
        return start(firstKind, secondKind, (kind, name) -> kind.start(name, folder, clients, branches));
    }

    /** Starts both with {@link DatabaseKind#startForFailovers}. */
    public static ServerDatabases startForFailovers(
            Path folder, int clients, DatabaseKind firstKind, DatabaseKind secondKind) throws IOException {
        return start(firstKind, secondKind, (kind, name) -> kind.startForFailovers(name, folder, clients));
    }

    private interface Launcher {
        BankServer start(DatabaseKind kind, String name) throws IOException;
    }

    private static ServerDatabases start(DatabaseKind firstKind, DatabaseKind secondKind, Launcher launcher)
            throws IOException {
        CompletableFuture<BankServer> first = startLater("bank-a", firstKind, launcher);
        CompletableFuture<BankServer> second = startLater("bank-b", secondKind, launcher);
        try {
            return new ServerDatabases(first.join(), second.join());
        } catch (CompletionException e) {
            first.handle(ServerDatabases::closeIfStarted).join();
            second.handle(ServerDatabases::closeIfStarted).join();
            Throwable why = e.getCause() == null ? e : e.getCause();
            throw new DatabaseStartException(String.valueOf(why.getMessage()), why);
        }
    }

    private static CompletableFuture<BankServer> startLater(String name, DatabaseKind kind, Launcher launcher) {
        CompletableFuture<BankServer> started = new CompletableFuture<>();
        Thread starter = new Thread(
                () -> {
                    try {
                        started.complete(launcher.start(kind, name));
                    } catch (IOException | RuntimeException e) {
                        started.completeExceptionally(e);
                    }
                },
                "start-" + name);
        starter.setDaemon(true);
        starter.start();
        return started;
    }

    /** Closes a server that has started: it is of no use without the other one. */
    private static boolean closeIfStarted(@Nullable BankServer server, @Nullable Throwable whyNot) {
        if (server != null) {
            server.close();
        }
        return server != null;
    }

    public List<BankServer> servers() {
        return List.of(first, second);
    }

    @Override
    public List<BankDatabase> both() {
        return List.of(first.bank(), second.bank());
    }

    @Override
    public BankLogin login(BankDatabase database, String app) {
        BankServer server = database.equals(first.bank()) ? first : second;
        return server.login(app, server.port());
    }

    @Override
    public void useUndoLog(String... tables) throws SQLException {
        first.useUndoLog(tables);
        second.useUndoLog(tables);
    }

    @Override
    public String whyNoAppKill() {
        return "";
    }

    @Override
    public int prepared() throws SQLException {
        return first.prepared().size() + second.prepared().size();
    }

    /** Checks connections first: while there is one, a PREPARE of the dead app may still be under way. */
    @Override
    public boolean nothingLeftOf(String app, Set<String> sessionPrefixes) throws SQLException {
        if (first.connectionsOf(app) + second.connectionsOf(app) > 0) {
            return false;
        }
        List<String> prepared = new ArrayList<>(first.prepared());
        prepared.addAll(second.prepared());
        return prepared.stream().noneMatch(name -> sessionPrefixes.stream().anyMatch(name::contains));
    }

    /** Closes both at once, since an end mostly waits for the disk. */
    @Override
    public void close() {
        servers().parallelStream().forEach(BankServer::close);
    }
}

package io.nemcon.torture.indoubt;

import io.nemcon.harness.database.BankLogin;
import io.nemcon.harness.database.DatabaseKind;
import io.nemcon.harness.database.ServerDatabases;
import io.nemcon.harness.group.TmGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Two PostgreSQL servers and a group of coordinator nodes. */
public record Site(ServerDatabases databases, TmGroup group) implements AutoCloseable {

    private static final int CLIENTS = 20;

    /**
     * Starts everything at once.
     *
     * @param branches number that may be prepared in each database
     */
    public static Site start(Path folder, int branches, int nodes) throws IOException, InterruptedException {
        CompletableFuture<ServerDatabases> databases = CompletableFuture.supplyAsync(() -> {
            try {
                return ServerDatabases.start(
                        folder, CLIENTS, branches, DatabaseKind.POSTGRESQL, DatabaseKind.POSTGRESQL);
            } catch (IOException failed) {
                throw new CompletionException(failed);
            }
        });
        try {
            TmGroup group = TmGroup.start(folder, nodes);
            try {
                return new Site(databases.join(), group);
            } catch (CompletionException failed) {
                group.close();
                throw new IOException("the databases did not start: " + failed.getMessage(), failed);
            }
        } catch (IOException | InterruptedException failed) {
            databases.thenAccept(ServerDatabases::close);
            throw failed;
        }
    }

    /** Returns the logins of an app for both databases. */
    public List<BankLogin> logins(String app) {
        return databases.logins(app);
    }

    @Override
    public void close() {
        group.close();
        databases.close();
    }
}

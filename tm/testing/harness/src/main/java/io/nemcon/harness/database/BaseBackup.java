package io.nemcon.harness.database;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

/**
 * A copy of the data directory of a PostgreSQL server. It can be restored once. Used by one thread at a time.
 *
 * <pre>
 * BaseBackup backup = BaseBackup.take(server);
 * BaseBackup newest = backup.restore(); // the server has lost everything since the backup
 * newest.restore();                     // and has it again
 * </pre>
 */
public final class BaseBackup {

    private static final String WAL = "pg_wal";
    private static final String PID_FILE = "postmaster.pid";

    private final PostgresBankServer server;
    private final Path folder;

    BaseBackup(PostgresBankServer server, Path folder) {
        this.server = server;
        this.folder = folder;
    }

    /**
     * Backs up a running server, into a folder beside its own. The embedded server has no {@code pg_basebackup}, so
     * this uses the low-level API (PostgreSQL manual, 25.3.3). The WAL is copied last, so that no archive is needed.
     */
    public static BaseBackup take(BankServer running) throws IOException, SQLException {
        PostgresBankServer server = PostgresBankServer.of(running);
        Path copy = server.newFolder("backup");
        server.set("wal_keep_size", "512MB");
        try (Connection connection = server.admin().getConnection()) {
            PlainSql.text(connection, "SELECT pg_backup_start('harness', true)");
            copyTree(server.data(), copy, Set.of(WAL, PID_FILE));
            String label = PlainSql.text(connection, "SELECT labelfile FROM pg_backup_stop(wait_for_archive => false)");
            copyTree(server.data().resolve(WAL), copy.resolve(WAL), Set.of());
            Files.writeString(copy.resolve("backup_label"), label);
        }
        return new BaseBackup(server, copy);
    }

    /**
     * Kills the server and starts it on this copy, at the same port. Returns when it accepts connections.
     *
     * @return the state that the server had when it was killed
     */
    public BaseBackup restore() throws IOException {
        server.lives().crash();
        Path replaced = server.newFolder("replaced");
        Files.move(server.data(), replaced);
        Files.deleteIfExists(replaced.resolve(PID_FILE));
        Files.move(folder, server.data());
        server.startAgain();
        return new BaseBackup(server, replaced);
    }

    /** Starts a second server on this copy, at another port. The caller closes it. */
    public BankServer open() throws IOException {
        return server.startOn(folder);
    }

    Path folder() {
        return folder;
    }

    /** Leaves out files that the running server deletes meanwhile: recovery does not need them. */
    private static void copyTree(Path from, Path to, Set<String> leftOut) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path one, BasicFileAttributes attributes) throws IOException {
                return copy(one) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path one, BasicFileAttributes attributes) throws IOException {
                copy(one);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path one, IOException failure) throws IOException {
                return failure instanceof NoSuchFileException
                        ? FileVisitResult.CONTINUE
                        : super.visitFileFailed(one, failure);
            }

            private boolean copy(Path one) throws IOException {
                Path relative = from.relativize(one);
                if (leftOut.contains(relative.toString())) {
                    return false;
                }
                try {
                    Files.copy(one, to.resolve(relative), StandardCopyOption.COPY_ATTRIBUTES);
                    return true;
                } catch (NoSuchFileException deleted) {
                    return false;
                }
            }
        });
    }
}

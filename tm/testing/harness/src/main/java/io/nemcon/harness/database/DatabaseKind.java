package io.nemcon.harness.database;

import java.io.IOException;
import java.nio.file.Path;

/** Database servers whose programs come from Maven's repository, and MySQL, which has to be installed. */
public enum DatabaseKind {
    POSTGRESQL("PostgreSQL") {
        @Override
        public BankServer start(String name, Path folder, int clients, int branches) throws IOException {
            return PostgresBankServer.start(name, folder, clients, branches);
        }
    },
    MARIADB("MariaDB") {
        @Override
        public BankServer start(String name, Path folder, int clients, int branches) throws IOException {
            return InnoDbBankServer.startMariaDb(name, folder, clients);
        }
    },
    MYSQL("MySQL") {
        @Override
        public BankServer start(String name, Path folder, int clients, int branches) throws IOException {
            return InnoDbBankServer.startMySql(name, folder, clients);
        }
    };

    /** The role of apps and agents on PostgreSQL. */
    public static final String POSTGRESQL_USER = "bank";

    private final String message;

    DatabaseKind(String message) {
        this.message = message;
    }

    /** Returns the name for people. */
    public String message() {
        return message;
    }

    /** Describes two servers of these kinds, for people. */
    public static String describe(DatabaseKind first, DatabaseKind second) {
        return (first == second
                        ? "two " + first.message + " servers"
                        : "a " + first.message + " and a " + second.message + " server")
                + ", writes forced to disk";
    }

    /**
     * Starts a server.
     *
     * @param folder for its data and its log
     * @param clients connections that apps may open
     * @param branches number that may be prepared at a time, in addition to those of these connections
     */
    public abstract BankServer start(String name, Path folder, int clients, int branches) throws IOException;

    /** Starts a server in which a branch is prepared only while a connection waits for it. */
    public BankServer start(String name, Path folder, int clients) throws IOException {
        return start(name, folder, clients, 0);
    }

    /** Starts a server that offers {@link BankServer#standby} and {@link BankServer#backUp}. */
    public BankServer startForFailovers(String name, Path folder, int clients) throws IOException {
        return this == POSTGRESQL
                ? start(name, folder, clients)
                : InnoDbBankServer.startWithReplica(name, folder, clients, this == MYSQL);
    }
}

package io.nemcon.xa.conformance;

/** A guarantee that Nemcon gives for each database and mode, together with the test that verifies it. */
enum Promise {
    ATOMICITY(
            "commit and rollback",
            "The work commits with the other resources, and is gone if one of them votes no",
            JdbcPromises::commitsOrRollsBackWithOtherResources),
    SAVEPOINTS(
            "savepoints",
            "A rollback to a savepoint keeps the earlier work, as with the plain driver",
            JdbcPromises::rollsBackToASavepoint),
    TEMPORARY_TABLES(
            "temporary tables",
            "A transaction on this database alone can use a temporary table",
            JdbcPromises::usesATemporaryTable),
    NO_IMPLICIT_COMMIT(
            "no implicit commit",
            "A statement that would commit is refused, and a rollback leaves nothing",
            JdbcPromises::refusesStatementsThatCommit),
    ROLLBACK_ON_CLOSE(
            "closing",
            "Closing the data source and the client rolls back an open transaction, and leaves the database usable",
            JdbcPromises::rollsBackOpenTransactionOnClose),
    TRANSACTION_LOCKS(
            "`tx.lock`",
            "A transaction that took a lock with `tx.lock` or `tx.lockShared` commits only if it still has the lock",
            LockPromises::commitsOnlyWhileTransactionLocksAreHeld),
    OTHER_LOCKS(
            "other locks",
            "The same holds for the locks of a thread, read and write locks, timed locks, semaphores and elections",
            LockPromises::commitsOnlyWhileProcessLocksAreHeld),
    DEADLOCK(
            "deadlock",
            "If two transactions wait for each other in two databases, one of them fails with SQLSTATE 40001, and the"
                    + " other one commits",
            LockPromises::breaksADeadlock),
    RECOVERY_AFTER_KILL(
            "kill -9",
            "If the application is killed at any step of a commit, recovery commits the transaction in all databases or"
                    + " in none, and releases its rows",
            RecoveryPromises::recoversFromAKillAtEachStep),
    RECOVERY_DURING_CLEAN_UP(
            "clean-up",
            "Recovery does not wait until old commit markers, decisions and undo records have been deleted",
            RecoveryPromises::recoversWhileCleanUpIsDue),
    FOREIGN_BRANCH(
            "foreign branch",
            "Recovery never finishes a branch of another transaction manager or group. In two-phase and undo mode it"
                    + " reports the branch as an incident",
            RecoveryPromises::leavesAForeignBranchAlone),
    LOST_CONNECTION(
            "lost connection",
            "A transaction whose connection is lost before the commit rolls back",
            ServerPromises::rollsBackAfterALostConnection),
    SILENT_CONNECTION(
            "silent connection",
            "If the open connections stop answering, a commit still returns, a statement fails soon after the transaction's"
                    + " timeout, and the transaction ends in the same way in"
                    + " all databases",
            ServerPromises::recoversFromUnresponsiveConnections),
    READ_ONLY_SERVER(
            "read-only server",
            "If the server turns read-only under open connections, no transaction is left half done, and work resumes"
                    + " when the server is writable again",
            ServerPromises::recoversFromReadOnlyServer),
    LOST_COMMITS(
            "lost commits",
            "A database that comes back from a restore or failover without committed transactions takes no new work, and"
                    + " an incident reports the loss",
            ServerPromises::detectsCommitsLostByRestore),
    RESTORED_DUMP(
            "restored dump",
            "The same holds if a dump is loaded into the running server while no application runs, and other programs"
                    + " write there afterwards",
            ServerPromises::detectsDumpRestoredWhileStopped);

    interface Check {
        void verify(ContractCase test) throws Exception;
    }

    private final String title;
    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // These are references to static methods.
    private final Check check;

    Promise(String title, String description, Check check) {
        this.title = title;
        this.description = description;
        this.check = check;
    }

    String title() {
        return title;
    }

    String description() {
        return description;
    }

    void verify(ContractCase test) throws Exception {
        check.verify(test);
    }
}

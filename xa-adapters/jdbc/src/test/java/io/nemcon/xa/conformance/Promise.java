package io.nemcon.xa.conformance;

/** What Nemcon promises in every {@link Combination}. {@link ContractIT} has one test for each promise. */
enum Promise {
    ATOMICITY("commit and rollback", "The work commits with the other resources, and is gone if one of them votes no"),
    SAVEPOINTS("savepoints", "A rollback to a savepoint keeps the earlier work, as with the plain driver"),
    TEMPORARY_TABLES("temporary tables", "A transaction on this database alone can use a temporary table"),
    NO_IMPLICIT_COMMIT("no implicit commit", "A statement that would commit is refused, and a rollback leaves nothing"),
    LOST_CONNECTION("lost connection", "A transaction whose connection is lost before the commit rolls back");

    private final String title;
    private final String description;

    Promise(String title, String description) {
        this.title = title;
        this.description = description;
    }

    String title() {
        return title;
    }

    String description() {
        return description;
    }
}

package io.nemcon.xa.generated;

import java.util.List;
import java.util.stream.Stream;

/** One piece of a transaction's work. {@link Work} carries it out. */
enum Step {
    INSERT,
    PREPARED_INSERT,
    INSERT_AND_DELETE,
    BATCH,
    READ,
    IS_VALID,
    COPY,
    PROCEDURE,
    WRITING_FUNCTION,
    WRITING_VIEW,
    SAVEPOINT,
    SESSION_SETTING,
    RESET_ALL,
    DEALLOCATE_ALL,
    SET_READ_ONLY,
    SET_ISOLATION,
    JDBC_READ_ONLY,
    JDBC_ISOLATION,
    JDBC_NETWORK_TIMEOUT,
    DUPLICATE_KEY,
    ERROR_IN_SAVEPOINT,
    FAILING_BATCH,
    LOCK_TIMEOUT,
    LOCK_TIMEOUT_IN_BATCH,
    FAILING_DEFERRED_TRIGGER,
    COMMITTING_PROCEDURE,
    DISCARDING_PROCEDURE,
    KILL_SESSION;

    static List<Step> possibleIn(Setup setup) {
        return Stream.of(values()).filter(step -> step.isPossibleIn(setup)).toList();
    }

    private boolean isPossibleIn(Setup setup) {
        Product product = setup.product();
        return switch (this) {
            case COPY, RESET_ALL, DEALLOCATE_ALL, FAILING_DEFERRED_TRIGGER -> product.isPostgres();
            case PROCEDURE,
                    WRITING_FUNCTION,
                    WRITING_VIEW,
                    SESSION_SETTING,
                    SET_READ_ONLY,
                    SET_ISOLATION,
                    LOCK_TIMEOUT,
                    LOCK_TIMEOUT_IN_BATCH,
                    COMMITTING_PROCEDURE,
                    DISCARDING_PROCEDURE -> product.isPostgresOrInnoDb();
            case SAVEPOINT, ERROR_IN_SAVEPOINT -> setup.source() != Setup.Source.XA_DATA_SOURCE;
            case KILL_SESSION -> setup.mayLoseConnections() && product != Product.FIREBIRD;
            default -> true;
        };
    }

    /** Returns whether it has to succeed, and gives Nemcon no reason to refuse the commit. */
    boolean isOrdinaryIn(Setup setup) {
        return switch (this) {
            case INSERT,
                    PREPARED_INSERT,
                    INSERT_AND_DELETE,
                    BATCH,
                    READ,
                    IS_VALID,
                    COPY,
                    PROCEDURE,
                    WRITING_FUNCTION,
                    WRITING_VIEW,
                    SAVEPOINT,
                    SESSION_SETTING -> true;
            case DUPLICATE_KEY -> setup.product().isInnoDb();
            case ERROR_IN_SAVEPOINT -> setup.product() != Product.UNKNOWN;
            default -> false;
        };
    }
}

package io.nemcon.xa.generated;

import java.util.List;

/** Options in a URL that make a driver reconnect, retry, hide an error or leave out a message. */
enum DriverOption {
    DEFAULTS(""),
    AUTOSAVE("&autosave=always"),
    SIMPLE_QUERIES("&autosave=conservative&preferQueryMode=simple"),
    NO_WARNINGS("&options=-c%20client_min_messages=error"),
    SERVER_STATEMENTS("&prepareThreshold=1&reWriteBatchedInserts=true"),
    RECONNECT("&autoReconnect=true"),
    WRITABLE_FAILOVER("&failOverReadOnly=false"),
    LOCAL_STATE("&useLocalSessionState=true&useLocalTransactionState=true&elideSetAutoCommits=true"),
    MULTI_QUERIES("&allowMultiQueries=true&rewriteBatchedStatements=true"),
    BULK("&useServerPrepStmts=true&useBulkStmts=true");

    final String text;

    DriverOption(String text) {
        this.text = text;
    }

    static List<DriverOption> of(Product product) {
        return switch (product) {
            case POSTGRESQL -> List.of(DEFAULTS, AUTOSAVE, SIMPLE_QUERIES, NO_WARNINGS, SERVER_STATEMENTS);
            case MYSQL -> List.of(DEFAULTS, RECONNECT, WRITABLE_FAILOVER, LOCAL_STATE, MULTI_QUERIES);
            case MARIADB -> List.of(DEFAULTS, MULTI_QUERIES, BULK);
            case H2, DERBY, FIREBIRD, UNKNOWN -> List.of(DEFAULTS);
        };
    }
}

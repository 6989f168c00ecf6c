package io.nemcon.benchmarks.result;

import java.util.Locale;

/** The kinds of requests that {@code nemcon bench spring} measures. */
public enum SpringWork {
    QUERY_OUTSIDE("a query outside a transaction"),
    QUERY("a transaction with one query"),
    UPDATE("a transaction with one update"),
    QUERY_THEN_UPDATE("a query outside, then that update"),
    JPA_LOAD("JPA loads an entity"),
    JPA_CHANGE("JPA loads and changes an entity"),
    TEN_CALLS("ten nested transactional calls"),
    NEW_TEXT("an update whose text is new each time"),
    LONG_LIST("an update with a list of 2,000 ids"),
    BATCH("a batch of 200 updates"),
    MANY_ROWS("a query for 5,000 rows");

    static final String PREFIX = "spring-";

    private final String description;

    SpringWork(String description) {
        this.description = description;
    }

    String description() {
        return description;
    }

    /** Returns its name in results, for a database such as {@code PostgreSQL}. */
    public String workloadOn(String database) {
        return PREFIX + database.toLowerCase(Locale.ROOT) + "-" + this;
    }

    /** Returns its name in options. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

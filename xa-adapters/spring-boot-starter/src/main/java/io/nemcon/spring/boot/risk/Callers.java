package io.nemcon.spring.boot.risk;

import static io.nemcon.spring.boot.code.ApplicationPackages.startsWithAny;

import io.nemcon.spring.boot.code.ApplicationPackages;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionDefinition;

/**
 * Tells which method of the application a transaction or a write belongs to. What a library does for itself, such as
 * storing a session or taking a lock, belongs to none.
 */
record Callers(ApplicationPackages application) {
    /** What stands between a method and the transaction that it asks for. */
    private static final List<String> DEMARCATION = List.of(
            "io.nemcon.spring.boot.risk.",
            "io.nemcon.spring.boot.transaction.",
            "org.springframework.transaction.",
            "org.springframework.aop.",
            "org.springframework.dao.",
            "org.springframework.data.");

    /** What carries the statements of its caller to the database. */
    private static final List<String> DATA_ACCESS = List.of(
            "java.",
            "jdk.",
            "kotlin.",
            "io.nemcon.",
            "org.springframework.jdbc.",
            "org.springframework.orm.",
            "org.springframework.jms.",
            "org.springframework.cglib.",
            "org.springframework.core.",
            "org.springframework.util.",
            "org.hibernate.",
            "org.eclipse.persistence.",
            "org.apache.ibatis.",
            "org.mybatis.",
            "com.baomidou.",
            "org.jooq.",
            "org.jdbi.",
            "com.querydsl.",
            "org.apache.shardingsphere.",
            "com.p6spy.",
            "net.ttddyy.",
            "io.micrometer.",
            "io.opentelemetry.");

    /** Connections and entity managers have such proxies. Before a transaction, one stands for a library's bean. */
    private static final String JDK_PROXY = ".$Proxy";

    /** The providers of JPA take ids from a table in transactions of their own. */
    private static final List<String> ID_GENERATORS =
            List.of("org.hibernate.id.enhanced.", "org.eclipse.persistence.sequencing.");

    /** Returns the method that is beginning this transaction, by an annotation or a template; null for a library. */
    @Nullable
    String ofTransaction(TransactionDefinition definition) {
        String name = definition.getName();
        return application.contain(name) ? name : application.callerOf(type -> startsWithAny(type, DEMARCATION));
    }

    /** Returns the method that is writing; null for a library. */
    @Nullable
    String ofWrite() {
        return application.callerOf(type ->
                (startsWithAny(type, DATA_ACCESS) || type.contains(JDK_PROXY) || startsWithAny(type, DEMARCATION))
                        && !startsWithAny(type, ID_GENERATORS));
    }
}

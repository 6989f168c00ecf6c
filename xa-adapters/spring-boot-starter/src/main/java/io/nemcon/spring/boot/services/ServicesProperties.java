package io.nemcon.spring.boot.services;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Properties of transactions that span several services: {@code nemcon.services.*}.
 *
 * @param called Services to which this application's calls carry its transaction, as host or host:port. A gRPC service
 *     can also be named like shop.Stock, and a Dubbo service by its interface. Each of them has to set
 *     nemcon.services.join.
 * @param join Whether incoming requests join their caller's transaction: never, supported (if they carry one), or
 *     required (requests without one are refused). Until this is set, a request that carries a transaction and may
 *     write gets no connection.
 * @param joinPaths URL patterns of the HTTP requests that nemcon.services.join is for.
 * @param persistenceContext How long JPA's entities stay managed in joined requests: method (each outermost
 *     transactional method writes its changes, as without Nemcon), or transaction (all calls share them until the
 *     commit, as in one process).
 */
@ConfigurationProperties("nemcon.services")
public record ServicesProperties(
        @DefaultValue List<String> called,
        @DefaultValue("never") Join join,
        @DefaultValue("/*") List<String> joinPaths,
        @DefaultValue("method") PersistenceContext persistenceContext) {

    /** Whether requests become part of their callers' transactions. */
    public enum Join {
        /** Requests do their work by themselves, whatever they send. */
        NEVER,
        /** Requests that are sent in a transaction join it. */
        SUPPORTED,
        /** All requests have to be sent in a transaction. Others are refused. */
        REQUIRED
    }

    /** How long JPA's entities stay managed in a request that has joined its caller's transaction. */
    public enum PersistenceContext {
        /** Until the outermost transactional method ends, as in a service that has transactions of its own. */
        METHOD,
        /** Until the caller's transaction ends, as in a bean of the caller's own process. */
        TRANSACTION
    }
}

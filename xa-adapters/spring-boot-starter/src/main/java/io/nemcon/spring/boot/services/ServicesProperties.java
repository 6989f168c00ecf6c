package io.nemcon.spring.boot.services;

import java.util.ArrayList;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** Properties of transactions that span several services: {@code nemcon.services.*}. */
@ConfigurationProperties("nemcon.services")
public class ServicesProperties {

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

    /**
     * Services to which this application's calls carry its transaction, as host or host:port. A gRPC service can also
     * be named like shop.Stock, and a Dubbo service by its interface. Each of them has to set nemcon.services.join.
     */
    private List<String> called = new ArrayList<>();

    /**
     * Whether incoming requests join their caller's transaction: never, supported (if they carry one), or required
     * (requests without one are refused). Until this is set, a request that carries a transaction and may write gets no
     * connection.
     */
    private Join join = Join.NEVER;

    /** URL patterns of the HTTP requests that nemcon.services.join is for. */
    private List<String> joinPaths = new ArrayList<>(List.of("/*"));

    /**
     * How long JPA's entities stay managed in joined requests: method (each outermost transactional method writes its
     * changes, as without Nemcon), or transaction (all calls share them until the commit, as in one process).
     */
    private PersistenceContext persistenceContext = PersistenceContext.METHOD;

    public PersistenceContext getPersistenceContext() {
        return persistenceContext;
    }

    public void setPersistenceContext(PersistenceContext persistenceContext) {
        this.persistenceContext = persistenceContext;
    }

    public List<String> getCalled() {
        return called;
    }

    public void setCalled(List<String> called) {
        this.called = called;
    }

    public Join getJoin() {
        return join;
    }

    public void setJoin(Join join) {
        this.join = join;
    }

    public List<String> getJoinPaths() {
        return joinPaths;
    }

    public void setJoinPaths(List<String> joinPaths) {
        this.joinPaths = joinPaths;
    }
}

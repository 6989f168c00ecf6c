package io.nemcon.spring.scope;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.function.Supplier;
import org.springframework.orm.jpa.EntityManagerFactoryInfo;
import org.springframework.orm.jpa.JpaDialect;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/** A persistence unit that uses JTA. Loaded only in applications with JPA. Thread-safe. */
public final class JtaUnit {

    private final EntityManagerFactory factory;
    private final Supplier<EntityManager> opener;

    /** Spring 7 opens an entity manager of its own for an empty holder, so holders get this proxy. */
    private final EntityManager shared;

    private volatile boolean hasManager;

    /** @param factory as Spring's factory bean has made it */
    public JtaUnit(EntityManagerFactory factory) {
        this(factory, () -> ((EntityManagerFactoryInfo) factory).createNativeEntityManager(null));
    }

    private JtaUnit(EntityManagerFactory factory, Supplier<EntityManager> opener) {
        this.factory = (EntityManagerFactory) TransactionSynchronizationUtils.unwrapResourceIfNecessary(factory);
        this.opener = opener;
        this.shared = SharedEntityManagerCreator.createSharedEntityManager(factory);
    }

    /** Returns the unit as a transaction manager of the application uses it. Only such a manager's methods write it. */
    public JtaUnit managedBy(Supplier<EntityManager> managersOpener) {
        hasManager = true;
        JtaUnit managed = new JtaUnit(factory, managersOpener);
        managed.hasManager = true;
        return managed;
    }

    /** Whether the application has a transaction manager for it. */
    public boolean hasManager() {
        return hasManager;
    }

    /** Whether this is the unit's factory, or a proxy of it. */
    public boolean is(Object other) {
        return TransactionSynchronizationUtils.unwrapResourceIfNecessary(other) == factory;
    }

    public EntityManagerFactory factory() {
        return factory;
    }

    public EntityManager shared() {
        return shared;
    }

    JpaDialect dialect() {
        return BoundEntityManagers.dialectOf(factory);
    }

    EntityManager open() {
        return opener.get();
    }
}

package io.nemcon.spring.boot.transaction;

import io.nemcon.spring.boot.joined.BoundResource;
import io.nemcon.spring.boot.joined.JoinedSynchronization;
import io.nemcon.spring.boot.joined.ScopedEntityManagers;
import io.nemcon.spring.boot.jpa.SharedConnections;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.util.ReflectionUtils;

/** The persistence unit of a {@link JpaTransactionManager}. Loaded only in applications with JPA. Thread-safe. */
final class JpaMember extends Member {

    private final ScopedEntityManagers.Unit unit;
    private final SharedConnections connections;

    JpaMember(String name, JpaTransactionManager manager, EntityManagerFactory factory, SharedConnections connections) {
        super(name, manager.getDataSource(), manager.getDataSource());
        // This method applies the manager's properties and its initializer, which may enable filters.
        Method opener = Objects.requireNonNull(
                ReflectionUtils.findMethod(JpaTransactionManager.class, "createEntityManagerForTransaction"));
        ReflectionUtils.makeAccessible(opener);
        this.unit = new ScopedEntityManagers.Unit(
                factory,
                manager.getJpaDialect(),
                () -> (EntityManager) Objects.requireNonNull(ReflectionUtils.invokeMethod(opener, manager)),
                SharedEntityManagerCreator.createSharedEntityManager(factory));
        this.connections = connections;
    }

    @Override
    Object identity() {
        return unit.factory();
    }

    @Override
    void bind(Consumer<BoundResource> owner) {
        JoinedSynchronization joined = JoinedSynchronization.current();
        if (ScopedEntityManagers.current(unit) == null && (joined == null || !joined.sharesEntityManagers())) {
            owner.accept(ScopedEntityManagers.bind(unit));
        }
    }

    /** The method that has begun the transaction leaves its entities to the commit. */
    @Override
    void beginMethod(DefaultTransactionStatus status, TransactionDefinition definition) {
        ScopedEntityManagers entities = ScopedEntityManagers.current(unit);
        if (entities != null) {
            entities.beginMethod(definition.isReadOnly());
        }
        connections.bindTenant(unit.factory(), MethodScope.ownerFor(status));
        if (entities != null && !status.isNewTransaction()) {
            MethodScope.of(status).beforeEnd(entities::writeChanges);
            MethodScope.of(status).atEnd(entities::endMethod);
        }
    }

    @Override
    void block(String refusal, List<Member> allowed, Consumer<BoundResource> owner) {
        super.block(refusal, allowed, owner);
        BoundResource blocked = new BoundResource(unit.factory());
        owner.accept(blocked.bind(new Refusal(unit.shared(), blocked, refusal)));
    }

    private static final class Refusal extends EntityManagerHolder implements BoundResource.Value {
        private final BoundResource owner;
        private final String message;

        Refusal(EntityManager shared, BoundResource owner, String message) {
            super(shared);
            this.owner = owner;
            this.message = message;
            setSynchronizedWithTransaction(true);
        }

        @Override
        public EntityManager getEntityManager() {
            throw new IllegalStateException(message);
        }

        @Override
        public BoundResource owner() {
            return owner;
        }
    }
}

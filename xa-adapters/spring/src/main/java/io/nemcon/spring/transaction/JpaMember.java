package io.nemcon.spring.transaction;

import io.nemcon.spring.scope.BoundResource;
import io.nemcon.spring.scope.JtaUnit;
import jakarta.persistence.EntityManager;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.util.ReflectionUtils;

/** The persistence unit of a {@link JpaTransactionManager}. Loaded only in applications with JPA. Thread-safe. */
final class JpaMember extends Member {

    private final JtaUnit unit;

    JpaMember(String name, JpaTransactionManager manager, JtaUnit managed) {
        super(name, manager.getDataSource(), manager.getDataSource());
        // This method applies the manager's properties and its initializer, which may enable filters.
        Method opener = Objects.requireNonNull(
                ReflectionUtils.findMethod(JpaTransactionManager.class, "createEntityManagerForTransaction"));
        ReflectionUtils.makeAccessible(opener);
        this.unit = managed.managedBy(
                () -> (EntityManager) Objects.requireNonNull(ReflectionUtils.invokeMethod(opener, manager)));
    }

    @Override
    Object identity() {
        return unit.factory();
    }

    @Override
    List<JtaUnit> units() {
        return List.of(unit);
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

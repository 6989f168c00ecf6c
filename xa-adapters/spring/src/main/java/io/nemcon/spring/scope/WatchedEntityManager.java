package io.nemcon.spring.scope;

import io.nemcon.client.Nemcon;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.TransactionRequiredException;
import jakarta.transaction.Status;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.InfrastructureProxy;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;

/**
 * An entity manager that does not belong to a transactional method. With JTA it would join any transaction, and its
 * entities would be written at the commit, even after it was closed. Loaded only in applications with JPA. Used by one
 * thread at a time.
 *
 * <table>
 *   <caption>What it does instead</caption>
 *   <tr><th>opened by<th>in a transaction
 *   <tr><td>the application<td>It writes its changes when it is closed, and its entities are then detached
 *   <tr><td>open-in-view<td>It writes only in transactional methods, of whichever manager
 *   <tr><td>Spring, outside of transactional methods<td>It never writes, and each call begins without entities
 * </table>
 */
@SuppressWarnings("ReferenceEquality") // Entity managers and their factories are identities.
public final class WatchedEntityManager implements InvocationHandler {

    private static final Set<String> WRITES = Set.of("persist", "merge", "remove", "flush", "refresh", "lock");

    private final Nemcon nemcon;
    private final JtaUnit unit;
    private final EntityManager target;

    private boolean isSprings;
    private boolean isView;
    private boolean isKeptFromWriting;

    private WatchedEntityManager(Nemcon nemcon, JtaUnit unit, EntityManager target) {
        this.nemcon = nemcon;
        this.unit = unit;
        this.target = target;
    }

    /** Returns a factory whose entity managers are watched. Spring takes it for the same resource as the unit's own. */
    public static EntityManagerFactory factoryOf(JtaUnit unit, Nemcon nemcon) {
        Class<?>[] types = ClassUtils.getAllInterfaces(unit.factory());
        return (EntityManagerFactory) Proxy.newProxyInstance(
                unit.factory().getClass().getClassLoader(),
                ObjectUtils.addObjectToArray(types, InfrastructureProxy.class),
                new Factory(unit, nemcon));
    }

    /** Is serialized with the beans of a web session, and then only forwards. */
    private static final class Factory implements InvocationHandler, Serializable {

        private static final long serialVersionUID = 1L;

        @SuppressWarnings("serial") // Spring's proxy is serializable.
        private final EntityManagerFactory target;

        private final transient @Nullable JtaUnit unit;
        private final transient Nemcon nemcon;

        Factory(JtaUnit unit, Nemcon nemcon) {
            this.target = unit.factory();
            this.unit = unit;
            this.nemcon = nemcon;
        }

        @Override
        public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
            if (method.getDeclaringClass() == InfrastructureProxy.class) {
                return target;
            }
            Object result = forward(proxy, target, method, arguments);
            if (unit == null
                    || !method.getName().equals("createEntityManager")
                    || !(result instanceof EntityManager opened)) {
                return result;
            }
            return Proxy.newProxyInstance(
                    opened.getClass().getClassLoader(),
                    opened.getClass().getInterfaces(),
                    new WatchedEntityManager(nemcon, unit, opened));
        }
    }

    private static @Nullable Object forward(Object proxy, Object target, Method method, Object[] arguments)
            throws Throwable {
        return method.getName().equals("equals")
                ? (Object) (proxy == arguments[0])
                : AopUtils.invokeJoinpointUsingReflection(target, method, arguments);
    }

    private static @Nullable WatchedEntityManager of(EntityManager manager) {
        return Proxy.isProxyClass(manager.getClass())
                        && Proxy.getInvocationHandler(manager) instanceof WatchedEntityManager watched
                ? watched
                : null;
    }

    /** Notes that this is the entity manager of open-in-view, and returns it as a transactional method may use it. */
    static EntityManager asView(EntityManager manager) {
        WatchedEntityManager watched = of(manager);
        if (watched == null) {
            return manager;
        }
        watched.isSprings = true;
        watched.isView = true;
        return watched.target;
    }

    static boolean isWatched(EntityManager manager) {
        return of(manager) != null;
    }

    static boolean isKeptFromWriting(EntityManager manager) {
        WatchedEntityManager watched = of(manager);
        return watched != null && watched.isKeptFromWriting;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("close")) {
            try (target) {
                detachEntities();
            }
            return null;
        }
        if (TransactionSynchronizationManager.getResource(unit.factory()) instanceof EntityManagerHolder holder
                && BoundEntityManagers.managerOf(holder) == proxy
                && target.isOpen()) {
            isSprings = true;
            isView |= !holder.isSynchronizedWithTransaction();
            Scope scope = Scope.current();
            isKeptFromWriting = scope != null && (scope.kind() != Scope.Kind.METHOD || (unit.hasManager() && !isView));
            if (scope != null && isKeptFromWriting) {
                keepFromWriting(scope, method.getName());
            }
        }
        Object result = forward(proxy, target, method, arguments);
        return result == target ? proxy : result;
    }

    /** Is repeated for each call, because Spring lets an entity manager write whenever synchronization is active. */
    private void keepFromWriting(Scope scope, String call) {
        Providers.stopWriting(target);
        Providers.cacheOnlyCommittedRows(target, scope.control());
        if (isView) {
            PersistenceContexts.add(nemcon, target);
        }
        if (scope.kind() == Scope.Kind.METHOD ? call.equals("flush") : WRITES.contains(call)) {
            throw new TransactionRequiredException(
                    "As without Nemcon, JPA writes only in a @Transactional method of its"
                            + " unit, also in a listener, a job or a called service. Call '" + call
                            + "' from such a method");
        }
        if (scope.kind() == Scope.Kind.SURROUNDING && !isView && loadsEntities(call)) {
            target.clear();
        }
    }

    private static boolean loadsEntities(String call) {
        return call.equals("find") || call.equals("getReference") || call.equals("contains") || call.endsWith("Query");
    }

    private void detachEntities() {
        boolean onlyReads = isKeptFromWriting || (isView && Scope.current() != null);
        if ((isSprings && !onlyReads) || !target.isOpen()) {
            return;
        }
        if (onlyReads) {
            Providers.stopWriting(target);
        }
        if (nemcon.synchronizationRegistry().getTransactionStatus() != Status.STATUS_ACTIVE
                || !Providers.hasJoined(target)) {
            return;
        }
        try {
            if (onlyReads) {
                Providers.beforeCompletion(target);
            } else {
                Providers.flushLikeCommit(target);
            }
        } catch (RuntimeException failed) {
            nemcon.synchronizationRegistry().setRollbackOnly();
            throw failed;
        }
        target.clear();
    }
}

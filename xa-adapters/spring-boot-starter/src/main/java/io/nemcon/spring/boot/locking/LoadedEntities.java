package io.nemcon.spring.boot.locking;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.nemcon.client.lock.LockException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PostLoad;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.hibernate.CacheMode;
import org.hibernate.FlushMode;
import org.hibernate.LockMode;
import org.hibernate.Session;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.CollectionEntry;
import org.hibernate.engine.spi.CollectionKey;
import org.hibernate.engine.spi.EntityEntry;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.engine.spi.Status;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.util.ReflectionUtils;

/**
 * Compares Hibernate's persistence context with the database after a lock was granted. A second session on the same
 * connection loads the entities again. An entity whose row is unchanged is not touched. One whose row has changed gets
 * the new values if that loses nothing, and otherwise the lock is refused. Used by one thread.
 *
 * <p>Not chosen: {@code refresh}, because it accepts a new version, drops pending changes, cascades, and replaces
 * collections that the application holds; {@code clear}, because changes of detached entities are never written.
 */
final class LoadedEntities {

    private record Loaded(Object entity, EntityEntry entry) {

        EntityPersister persister() {
            return entry.getPersister();
        }

        /** Hibernate keeps no copy of the values of a read-only entity. */
        Object[] stored() {
            Object[] state = entry.getLoadedState();
            return state == null ? persister().getValues(entity) : state;
        }

        /** Whether this transaction has written the row, so that nobody else can have changed it since. */
        boolean isWritten() {
            Class<?> type = persister().getMappedClass();
            return entry.getLockMode() == LockMode.WRITE
                    && (persister().isVersioned() || !type.isAnnotationPresent(DynamicUpdate.class));
        }
    }

    private final SessionImplementor own;
    private final SessionImplementor fresh;
    private final ComparableValues ownValues;
    private final ComparableValues freshValues;

    private LoadedEntities(SessionImplementor own, SessionImplementor fresh) {
        this.own = own;
        this.fresh = fresh;
        this.ownValues = new ComparableValues(own);
        this.freshValues = new ComparableValues(fresh);
    }

    static boolean isOfHibernate(EntityManager manager) {
        return manager.getDelegate() instanceof Session;
    }

    /** @throws LockException if an entity is out of date, and can't be given the new values */
    static void renew(EntityManager manager) {
        Session session = manager.unwrap(Session.class);
        SessionImplementor own = manager.unwrap(SessionImplementor.class);
        List<Loaded> loaded = Arrays.stream(own.getPersistenceContextInternal().reentrantSafeEntityEntries())
                .map(one -> new Loaded(one.getKey(), one.getValue()))
                .filter(one ->
                        one.entry().isExistsInDatabase() && isAlive(one.entry().getStatus()))
                .toList();
        if (loaded.isEmpty()) {
            return;
        }
        try (Session fresh = session.sessionWithOptions().connection().openSession()) {
            fresh.setHibernateFlushMode(FlushMode.MANUAL);
            fresh.setCacheMode(CacheMode.IGNORE);
            LoadedEntities comparison = new LoadedEntities(own, fresh.unwrap(SessionImplementor.class));
            comparison.renewRows(loaded);
            comparison.checkCollections();
        }
    }

    private static boolean isAlive(Status status) {
        return status == Status.MANAGED || status == Status.READ_ONLY;
    }

    private void renewRows(List<Loaded> loaded) {
        Map<String, List<Loaded>> byName = loaded.stream()
                .filter(one -> !one.isWritten())
                .collect(groupingBy(one -> one.persister().getEntityName(), LinkedHashMap::new, toList()));
        byName.forEach((name, entities) -> {
            List<@Nullable Loaded> copies = load(name, entities);
            for (int i = 0; i < entities.size(); i++) {
                renewRow(entities.get(i), copies.get(i));
            }
        });
    }

    /** Returns the entities as they are in the database, in the same order, with null for those that are gone. */
    private List<@Nullable Loaded> load(String name, List<Loaded> entities) {
        List<Object> ids = entities.stream().map(one -> one.entry().getId()).toList();
        Session session = fresh;
        session.byMultipleIds(name).with(CacheMode.IGNORE).multiLoad(ids);
        List<@Nullable Loaded> copies = new ArrayList<>();
        for (Loaded one : entities) {
            Object copy =
                    fresh.getPersistenceContextInternal().getEntity(one.entry().getEntityKey());
            copies.add(
                    copy == null
                            ? null
                            : new Loaded(
                                    copy, fresh.getPersistenceContextInternal().getEntry(copy)));
        }
        return copies;
    }

    private void renewRow(Loaded old, @Nullable Loaded now) {
        if (now == null) {
            throw outOfDate(old, "its row was deleted");
        }
        EntityPersister persister = old.persister();
        Type[] types = persister.getPropertyTypes();
        Object[] before = old.stored();
        Object[] after = now.stored();
        int[] changed = differences(types, before, after, freshValues);
        if (changed.length == 0) {
            return;
        }
        if (!Objects.deepEquals(old.entry().getVersion(), now.entry().getVersion())) {
            throw outOfDate(old, "its version has changed");
        }
        requireRenewable(old, changed);
        for (int i : changed) {
            persister.setValue(old.entity(), i, types[i].deepCopy(after[i], own.getFactory()));
            before[i] = after[i];
        }
    }

    /** Returns the indexes of the properties that differ. Lazy ones that were never loaded can't be out of date. */
    private int[] differences(Type[] types, Object[] stored, Object[] other, ComparableValues ofOther) {
        return IntStream.range(0, types.length)
                .filter(i -> ComparableValues.isLoaded(stored[i]))
                .filter(i -> !Objects.equals(ownValues.of(types[i], stored[i]), ofOther.of(types[i], other[i])))
                .toArray();
    }

    private void requireRenewable(Loaded old, int[] changed) {
        EntityPersister persister = old.persister();
        Type[] types = persister.getPropertyTypes();
        for (int i : changed) {
            if (ComparableValues.hasAssociation(types[i]) || persister.getPropertyLaziness()[i]) {
                throw outOfDate(old, "its property " + persister.getPropertyNames()[i] + " has changed");
            }
        }
        if (differences(types, old.stored(), persister.getValues(old.entity()), ownValues).length > 0) {
            throw outOfDate(old, "its row has changed, and the entity has changes that are not written yet");
        }
        if (Arrays.stream(ReflectionUtils.getAllDeclaredMethods(persister.getMappedClass()))
                .anyMatch(method -> method.isAnnotationPresent(PostLoad.class))) {
            throw outOfDate(old, "its row has changed, and its @PostLoad method has seen the old values");
        }
    }

    private void checkCollections() {
        Map<PersistentCollection<?>, CollectionEntry> all =
                own.getPersistenceContextInternal().getCollectionEntries();
        if (all != null) {
            all.forEach(this::checkCollection);
        }
    }

    private void checkCollection(PersistentCollection<?> collection, CollectionEntry entry) {
        CollectionPersister role = entry.getLoadedPersister();
        Object owner = collection.getOwner();
        EntityEntry ofOwner =
                owner == null ? null : own.getPersistenceContextInternal().getEntry(owner);
        if (role == null || owner == null || ofOwner == null || !collection.wasInitialized()) {
            return;
        }
        boolean isNew = collection.isDirectlyAccessible() && ofOwner.getLockMode() == LockMode.WRITE;
        if (isNew || !ofOwner.isExistsInDatabase() || !isAlive(ofOwner.getStatus())) {
            return;
        }
        Loaded old = new Loaded(owner, ofOwner);
        if (old.isWritten()) {
            load(old.persister().getEntityName(), List.of(old));
        }
        PersistentCollection<?> now =
                fresh.getPersistenceContextInternal().getCollection(new CollectionKey(role, entry.getLoadedKey()));
        if (now != null) {
            now.forceInitialization();
        }
        if (now == null || !ownValues.elementsOf(collection, role).equals(freshValues.elementsOf(now, role))) {
            throw outOfDate(old, "its collection " + role.getRole() + " has changed");
        }
    }

    private static LockException outOfDate(Loaded old, String why) {
        String message = "the entity " + old.persister().getEntityName() + " with the id "
                + old.entry().getId()
                + " was loaded before the lock, and " + why + "; take the lock before the entity is loaded, or repeat"
                + " the transaction";
        return new LockException(LockException.Kind.TOO_LATE, message, new OptimisticLockingFailureException(message));
    }
}

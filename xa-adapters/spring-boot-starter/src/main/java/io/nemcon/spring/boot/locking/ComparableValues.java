package io.nemcon.spring.boot.locking;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.type.CompositeType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ObjectUtils;

/**
 * Turns the values of one Hibernate session into objects that are equal to those of another session if the database has
 * the same for both. It loads nothing.
 */
record ComparableValues(SessionImplementor session) {

    private record Basic(Type type, Object value) {

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Basic basic && type.isEqual(value, basic.value);
        }

        @Override
        public int hashCode() {
            return type.getHashCode(value);
        }
    }

    static boolean isLoaded(@Nullable Object value) {
        return value != LazyPropertyInitializer.UNFETCHED_PROPERTY;
    }

    static boolean hasAssociation(Type type) {
        return type.isAssociationType()
                || type instanceof CompositeType parts
                        && Arrays.stream(parts.getSubtypes()).anyMatch(ComparableValues::hasAssociation);
    }

    /** An entity is represented by its id. A collection is left out, because it is not part of its owner's row. */
    @Nullable
    Object of(Type type, @Nullable Object value) {
        if (value == null || type.isCollectionType()) {
            return null;
        }
        if (!isLoaded(value)) {
            return value;
        }
        if (type.isAssociationType()) {
            return session.getContextEntityIdentifier(value);
        }
        return type instanceof CompositeType parts ? ofParts(parts, value) : new Basic(type, value);
    }

    /** Hibernate loads an embeddable as null if all its columns are null. */
    private @Nullable Object ofParts(CompositeType type, Object value) {
        Object[] parts = type.getPropertyValues(value, session);
        List<@Nullable Object> all = new ArrayList<>();
        for (int i = 0; i < parts.length; i++) {
            all.add(of(type.getSubtypes()[i], parts[i]));
        }
        return all.stream().allMatch(part -> part == null) ? null : all;
    }

    /** Counts the elements that a collection had when it was last read or written, with their indexes. */
    Map<List<@Nullable Object>, Integer> elementsOf(PersistentCollection<?> collection, CollectionPersister role) {
        Map<List<@Nullable Object>, Integer> counts = new HashMap<>();
        Object stored = role.isMutable() ? collection.getStoredSnapshot() : collection.getValue();
        if (stored instanceof Map<?, ?> map) { // the snapshot of a set is a map too
            map.forEach((key, element) ->
                    count(counts, role.hasIndex() ? of(role.getIndexType(), key) : null, role, element));
            return counts;
        }
        Iterator<?> elements = stored instanceof Collection<?> all
                ? all.iterator()
                : Arrays.asList(ObjectUtils.toObjectArray(stored)).iterator();
        for (int i = 0; elements.hasNext(); i++) {
            count(counts, role.hasIndex() ? i : null, role, elements.next());
        }
        return counts;
    }

    private void count(
            Map<List<@Nullable Object>, Integer> counts,
            @Nullable Object index,
            CollectionPersister role,
            @Nullable Object element) {
        counts.merge(Arrays.asList(index, of(role.getElementType(), element)), 1, Integer::sum);
    }
}

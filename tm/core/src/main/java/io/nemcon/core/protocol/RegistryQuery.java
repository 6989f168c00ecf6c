package io.nemcon.core.protocol;

import io.nemcon.core.id.ServiceName;

/** A question about services. */
public sealed interface RegistryQuery extends Query {

    /**
     * Asks for a page of services, by name.
     *
     * @param prefix of their names; empty for all
     * @param after the last name of the page before; empty for the first page
     */
    record Services(String prefix, String after, int limit) implements RegistryQuery {
        public Services {
            Query.requirePage(limit);
            Query.requireWhole(prefix);
            Query.requireWhole(after);
        }
    }

    /**
     * Asks for the instances of a service, by id. A page ends early where its rows are long.
     *
     * @param after the last id of the page before; empty for the first page
     */
    record Instances(ServiceName service, String after, int limit) implements RegistryQuery {

        /** Service instances on one page. Most services fit on one, and so are read consistently. */
        public static final int ROWS_MAX = 10_000;

        public Instances {
            if (limit < 1 || limit > ROWS_MAX) {
                throw new IllegalArgumentException(
                        "limit must be between 1 and " + ROWS_MAX + " instances, but is " + limit);
            }
            Query.requireWhole(after);
        }
    }

    /**
     * Asks again for the first page of a service's instances, which is sent only if it has changed: most services are
     * read far more often than they change.
     *
     * @param incarnation of the answer that the client has
     * @param index of the same answer
     */
    record InstancesAgain(ServiceName service, int incarnation, long index) implements RegistryQuery {}
}

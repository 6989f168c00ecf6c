package io.nemcon.programs;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;

/**
 * An entry point and what it does.
 *
 * @param requests the steps of each request. Only a service gets more than one
 */
record Program(Stack stack, Entry entry, List<List<Step>> requests) {

    /** How an application reaches its databases. */
    enum Stack {
        /** A routing data source over two databases, without JPA. */
        JDBC(2, false),
        /** One database, and Spring Boot's persistence unit. */
        JPA(1, true),
        /** A persistence unit over a routing data source. */
        TENANTS(2, true),
        /** A persistence unit and a transaction manager for each of two databases. The managers join. */
        JOINED(2, true);

        final int databases;
        final boolean hasJpa;

        Stack(int databases, boolean hasJpa) {
            this.databases = databases;
            this.hasJpa = hasJpa;
        }

        boolean hasRouter() {
            return this == JDBC || this == TENANTS;
        }
    }

    enum Entry {
        DIRECT,
        WEB,
        WEB_WITH_VIEW,
        LISTENER,
        JOB,
        SERVICE,
        SERVICE_WITH_VIEW;

        boolean hasView() {
            return this == WEB_WITH_VIEW || this == SERVICE_WITH_VIEW;
        }

        boolean isService() {
            return this == SERVICE || this == SERVICE_WITH_VIEW;
        }

        /** Whether the starter runs all of it in a transaction. */
        boolean surrounds() {
            return this == LISTENER || this == JOB || isService();
        }
    }

    sealed interface Step {}

    enum Rule {
        DEFAULT,
        ROLLBACK_FOR_ALL,
        NO_ROLLBACK_FOR_UNCHECKED
    }

    /**
     * A call of a method.
     *
     * @param database that of its manager, or the routing key that is set around it
     * @param propagation null if the method has no annotation
     * @param caught whether the caller catches its exceptions
     */
    record Method(
            int id,
            int database,
            Propagation propagation,
            Isolation isolation,
            boolean readOnly,
            int timeout,
            Rule rule,
            boolean caught,
            List<Step> body)
            implements Step {}

    /** @param id is also the value that it writes */
    record Work(int id, Action action, int database, int row) implements Step {}

    enum Action {
        READ,
        UPDATE,
        /** The text of this one looks like a query. */
        UPDATE_BY_FUNCTION,
        UPDATE_IN_WITH,
        INSERT,
        SHOW_ISOLATION,
        SHOW_SPRINGS_STATE,
        MYBATIS_READ,
        MYBATIS_UPDATE,
        MYBATIS_BATCH,
        CACHED_READ,
        CACHED_UPDATE,
        JPA_FIND,
        JPA_QUERY,
        JPA_CHANGE,
        JPA_PERSIST,
        JPA_FLUSH,
        JPA_LOAD_LAZILY,
        /** Changes the entity that was loaded last, wherever that was. */
        JPA_CHANGE_EARLIER_ENTITY,
        /** Loads an entity with an entity manager of its own, closes that, and changes the copy. */
        JPA_CHANGE_COPY,
        JPA_OWN_COMMIT,
        CALLBACKS,
        EVENT,
        /** Collects rows in a resource that is bound once for each transaction, and writes them before the commit. */
        BUFFERED_INSERT,
        THROW_UNCHECKED,
        THROW_CHECKED,
        THROW_BEFORE_COMMIT,
        SET_ROLLBACK_ONLY,
        DUPLICATE_KEY,
        OUTLAST_TIMEOUT
    }

    Stream<Method> methods() {
        return requests.stream().flatMap(Program::methodsOf);
    }

    private static Stream<Method> methodsOf(List<Step> steps) {
        return steps.stream()
                .flatMap(step -> step instanceof Method method
                        ? Stream.concat(Stream.of(method), methodsOf(method.body()))
                        : Stream.empty());
    }

    @Override
    public String toString() {
        return requests.stream()
                .map(steps -> stack + " " + entry + "\n" + describe(steps, "  "))
                .collect(Collectors.joining());
    }

    private static String describe(List<Step> steps, String indent) {
        StringBuilder text = new StringBuilder();
        for (Step step : steps) {
            if (step instanceof Method method) {
                text.append(indent + describe(method) + "\n" + describe(method.body(), indent + "  "));
            } else if (step instanceof Work work) {
                text.append("%s%d %s db%d row%d%n"
                        .formatted(indent, work.id(), work.action(), work.database(), work.row()));
            }
        }
        return text.toString();
    }

    private static String describe(Method method) {
        return method.id() + " " + method.propagation() + " db" + method.database()
                + (method.isolation() == Isolation.DEFAULT ? "" : " " + method.isolation())
                + (method.readOnly() ? " readOnly" : "")
                + (method.timeout() < 0 ? "" : " timeout=" + method.timeout())
                + (method.rule() == Rule.DEFAULT ? "" : " " + method.rule())
                + (method.caught() ? " caught" : "");
    }
}

package io.nemcon.spring.transaction;

import io.nemcon.core.id.ResourceName;
import io.nemcon.spring.routing.RoutedDataSource;
import io.nemcon.spring.scope.BoundResource;
import io.nemcon.spring.scope.JtaUnit;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;

/** The database of one of the application's transaction managers, and its persistence unit if it has one. Thread-safe. */
class Member {

    private final String manager;
    private final @Nullable DataSource key;
    private final @Nullable DataSource enlisted;

    /**
     * @param manager the name of the manager's bean
     * @param key the data source by which JDBC code finds the transaction's connection
     */
    Member(String manager, @Nullable DataSource key, @Nullable DataSource enlisted) {
        this.manager = manager;
        this.key = key;
        this.enlisted = enlisted;
    }

    final String manager() {
        return manager;
    }

    /** Returns what two managers have in common if they share their transactions even without Nemcon. */
    @Nullable
    Object identity() {
        return key;
    }

    /** Returns its persistence unit, if it has one. */
    List<JtaUnit> units() {
        return List.of();
    }

    final Optional<RoutedDataSource> router() {
        return RoutedDataSource.beneath(enlisted);
    }

    /** Returns its database, or the targets of its router; none if its data source does not tell, as a sharded one. */
    final Stream<ResourceName> resources() {
        return router().map(RoutedDataSource::targets)
                .orElseGet(() -> Stream.ofNullable(enlisted))
                .flatMap(Member::resourceOf);
    }

    private static Stream<ResourceName> resourceOf(DataSource source) {
        try {
            return source.isWrapperFor(NemconDataSource.class)
                    ? Stream.of(source.unwrap(NemconDataSource.class).name())
                    : Stream.empty();
        } catch (SQLException doesNotTell) {
            return Stream.empty();
        }
    }

    /**
     * Refuses all work in this database for one method.
     *
     * @param allowed those of that method's manager, which may use the same data source
     */
    void block(String refusal, List<Member> allowed, Consumer<BoundResource> owner) {
        if (key != null && allowed.stream().noneMatch(other -> other.key == key)) {
            owner.accept(new BoundResource(key).bind(new ConnectionHolder(() -> {
                throw new IllegalStateException(refusal);
            })));
        }
    }
}

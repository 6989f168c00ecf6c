package io.nemcon.spring.boot.transaction;

import io.nemcon.spring.boot.joined.BoundResource;
import io.nemcon.spring.boot.routing.RoutedDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;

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

    /** Binds what keeps its entities from being written outside of its methods, unless that is bound already. */
    void bind(Consumer<BoundResource> owner) {}

    /** Called when its outermost method in a transaction begins. */
    void beginMethod(DefaultTransactionStatus status, TransactionDefinition definition) {}

    /** Lets a router choose its target by the key with which that method begins. */
    final void route(MethodScope scope) {
        RoutedDataSource.beneath(enlisted)
                .map(RoutedDataSource::beginMethod)
                .ifPresent(restore -> scope.atEnd(succeeded -> restore.run()));
    }

    /** Begins the branch if it has not begun, and returns its isolation level; null if there is no data source. */
    final @Nullable Integer connect() {
        if (enlisted == null) {
            return null;
        }
        try (Connection connection = enlisted.getConnection()) {
            return connection.getTransactionIsolation();
        } catch (SQLException e) {
            throw new CannotCreateTransactionException("Could not open JDBC Connection for transaction", e);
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

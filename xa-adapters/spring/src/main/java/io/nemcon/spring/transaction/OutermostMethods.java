package io.nemcon.spring.transaction;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.BranchSettings;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.joined.JoinedSynchronization;
import io.nemcon.spring.jpa.SharedConnections;
import io.nemcon.spring.routing.RoutedDataSource;
import io.nemcon.spring.scope.BoundEntityManagers;
import io.nemcon.spring.scope.Jpa;
import io.nemcon.spring.scope.JtaUnit;
import io.nemcon.spring.scope.MethodCallbacks;
import io.nemcon.spring.scope.MethodEntityManager;
import io.nemcon.spring.scope.Scope;
import jakarta.transaction.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Gives a method that would be outermost without Nemcon its own attributes, synchronizations, routes and entity managers.
 * It makes no difference whether its transaction began with it, or earlier with a listener, a job, a calling service,
 * another transaction manager or {@code UserTransaction}. Thread-safe.
 */
final class OutermostMethods {

    /**
     * What the method's transaction manager would cover without Nemcon.
     *
     * @param databases tests the hash of a resource's name
     */
    record Coverage(LongPredicate databases, List<RoutedDataSource> routers, List<JtaUnit> units) {}

    private final Nemcon nemcon;
    private final SharedConnections connections;
    private final MovedCommits movedCommits;

    OutermostMethods(Nemcon nemcon, SharedConnections connections) {
        this.nemcon = nemcon;
        this.connections = connections;
        this.movedCommits = new MovedCommits(RiskRegistry.of(nemcon.risks()));
    }

    /** Called when a transaction has been begun around the methods of a listener or a job. */
    void surround(Transaction transaction, DefaultTransactionStatus status, String name) {
        TransactionControl.of(transaction).surroundMethods();
        open(transaction, MethodScope.of(status), Scope.Kind.SURROUNDING, name, true);
        connections.bindStandIns(MethodScope.ownerFor(status));
    }

    private Scope open(
            Transaction transaction, MethodScope method, Scope.Kind kind, String name, boolean commitsLater) {
        Scope scope = Scope.open(nemcon.transactionManager(), transaction, kind, name, commitsLater);
        method.scope = scope;
        method.atEnd(succeeded -> scope.close());
        return scope;
    }

    /** @param timeout in seconds, or {@link TransactionDefinition#TIMEOUT_DEFAULT} */
    void begin(
            Transaction transaction,
            DefaultTransactionStatus status,
            TransactionDefinition definition,
            int timeout,
            Coverage covered,
            Consumer<TransactionSynchronization> withTransaction) {
        MethodScope method = MethodScope.of(status);
        TransactionControl control = TransactionControl.of(transaction);
        Scope around = Scope.current();
        JoinedSynchronization call = JoinedSynchronization.current();
        boolean isFirst = around == null || around.kind() != Scope.Kind.METHOD;
        boolean endsEarly = !MethodScope.hasBegunTransaction(status);
        boolean sharesEntities = call != null && call.sharesEntityManagers();
        boolean onlySupports =
                around != null && definition.getPropagationBehavior() == TransactionDefinition.PROPAGATION_SUPPORTS;
        String name = Objects.requireNonNullElse(definition.getName(), "TransactionTemplate");

        if (call != null && isFirst) {
            call.onMethod(definition);
        }
        if (around != null || call != null) {
            movedCommits.watch(around == null ? "a call" : around.name(), name, definition, method, control);
        }
        if (around != null && !onlySupports && !status.isNested()) {
            method.afterFailure = around.beforeMethod();
        }
        Scope.Kind kind = onlySupports ? Scope.Kind.SUPPORTS : Scope.Kind.METHOD;
        Scope scope = open(transaction, method, kind, name, endsEarly && !sharesEntities);
        scope.onAbandoned(() -> {
            control.setRollbackOnly("its method " + name + " has neither committed nor rolled back", null);
            method.end(false);
        });
        if (scope.commitsLater()) {
            method.reportsRollback = !onlySupports && !control.isRollingBack();
            separateCallbacks(status, definition, withTransaction);
        }
        if (endsEarly && !onlySupports) {
            applyAttributes(
                    method,
                    scope,
                    definition,
                    sharesEntities ? TransactionDefinition.TIMEOUT_DEFAULT : timeout,
                    covered);
        }
        covered.routers().forEach(router -> method.undoAtEnd(router.beginMethod(!onlySupports)));
        if (isFirst) {
            connections.bindStandIns(MethodScope.ownerFor(status));
        }
        if (Jpa.IS_PRESENT && !onlySupports && !sharesEntities) {
            bindEntityManagers(status, scope, definition, covered.units());
        }
    }

    /** Spring would end a synchronization that it has begun for this method with the method, whatever happens later. */
    private static void separateCallbacks(
            DefaultTransactionStatus status,
            TransactionDefinition definition,
            Consumer<TransactionSynchronization> withTransaction) {
        boolean hasOuterSynchronization =
                !status.isNewSynchronization() && TransactionSynchronizationManager.isSynchronizationActive();
        Consumer<TransactionSynchronization> later =
                hasOuterSynchronization ? TransactionSynchronizationManager::registerSynchronization : withTransaction;
        MethodCallbacks callbacks = new MethodCallbacks(definition);
        MethodScope.of(status).callbacks = callbacks;
        MethodScope.of(status).atEnd(succeeded -> callbacks.end(succeeded, later));
    }

    /** A method that shares its entities with other calls is like a local bean, whose {@code readOnly} does not count. */
    private static void applyAttributes(
            MethodScope method, Scope scope, TransactionDefinition definition, int timeout, Coverage covered) {
        BranchSettings settings =
                new BranchSettings(definition.getIsolationLevel(), definition.isReadOnly() && scope.commitsLater());
        method.undoAtEnd(scope.control().beginMethod(settings, covered.databases()));
        if (timeout > 0) {
            method.undoAtEnd(scope.control().limitMethod(scope.name(), timeout));
        }
    }

    /** A unit among several that have no manager of their own is opened only if the method uses it. */
    private void bindEntityManagers(
            DefaultTransactionStatus status, Scope scope, TransactionDefinition definition, List<JtaUnit> units) {
        MethodScope method = MethodScope.of(status);
        for (JtaUnit unit : units) {
            MethodEntityManager entities = new MethodEntityManager(nemcon, unit, scope, definition, method.callbacks);
            MethodScope.ownerFor(status).accept(entities);
            method.beforeEnd(entities::writeChanges);
            if (unit.hasManager() || units.size() == 1) {
                entities.openNow();
            }
        }
        if (method.callbacks == null && scope.hasOuter() && !definition.isReadOnly()) {
            method.beforeEnd(BoundEntityManagers::flush); // That of open-in-view may have joined the outer transaction.
        }
        try {
            BoundEntityManagers.synchronize();
        } catch (RuntimeException failed) { // If it were thrown here, Spring would leave the transaction on the thread.
            scope.control().setRollbackOnly("an open entity manager could not join it", failed);
        }
    }
}

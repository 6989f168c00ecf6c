package io.nemcon.spring.transaction;

import io.nemcon.client.jta.TransactionControl;
import io.nemcon.spring.scope.BoundResource;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.NestedTransactionNotSupportedException;
import org.springframework.transaction.SavepointManager;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.jta.JtaTransactionObject;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Spring's view of a transaction, with savepoints. A savepoint does not restore the entities of a JPA persistence
 * context, so the two are not combined, as with Spring's own JpaTransactionManager.
 */
final class NestableTransaction extends JtaTransactionObject implements SavepointManager {

    private static final Logger LOG = LoggerFactory.getLogger(NestableTransaction.class);

    private static final String JPA_UNIT = "jakarta.persistence.EntityManagerFactory";

    private final Supplier<TransactionControl> control;
    private final MethodScope scope = new MethodScope();

    NestableTransaction(UserTransaction userTransaction, Supplier<TransactionControl> control) {
        super(userTransaction);
        this.control = control;
    }

    /** Spring creates one of these for each transactional method. */
    MethodScope scope() {
        return scope;
    }

    @Override
    public Object createSavepoint() {
        if (usesJpa()) {
            throw new NestedTransactionNotSupportedException("this transaction uses JPA, whose entities a savepoint"
                    + " does not restore: use REQUIRES_NEW in place of NESTED");
        }
        return setSavepoint();
    }

    TransactionControl.Point setSavepoint() {
        try {
            return control.get().setSavepoint();
        } catch (SQLException refused) {
            throw new CannotCreateTransactionException("Could not create JDBC savepoint", refused);
        }
    }

    @Override
    public void rollbackToSavepoint(Object savepoint) {
        try {
            if (usesJpa()) {
                LOG.warn("a nested transaction that used JPA has failed. A savepoint does not restore its entities, so"
                        + " the whole transaction rolls back");
                getUserTransaction().setRollbackOnly();
            }
            control.get().rollbackTo((TransactionControl.Point) savepoint);
        } catch (SQLException | SystemException failed) {
            throw new TransactionSystemException("Could not roll back to JDBC savepoint", failed);
        }
    }

    @Override
    public void releaseSavepoint(Object savepoint) {
        try {
            if (!control.get().isRollingBack()) { // Its refusal would hide the exception of the method.
                control.get().release((TransactionControl.Point) savepoint);
            }
        } catch (SQLException failed) {
            throw new TransactionSystemException("Could not explicitly release JDBC savepoint", failed);
        }
    }

    /** Ends the savepoint of an outermost method, whose entities have ended with it. */
    void endSavepoint(Object savepoint, boolean rollsBack) {
        try {
            if (rollsBack) {
                control.get().rollbackTo((TransactionControl.Point) savepoint);
            }
        } catch (SQLException failed) {
            throw new TransactionSystemException("Could not roll back to JDBC savepoint", failed);
        }
        releaseSavepoint(savepoint);
    }

    /** Goes by name, because the application may have no JPA. */
    private static boolean usesJpa() {
        return TransactionSynchronizationManager.getResourceMap().entrySet().stream()
                .filter(bound -> !(bound.getValue() instanceof BoundResource.Value value)
                        || value.owner().holdsEntities())
                .flatMap(bound -> ClassUtils.getAllInterfacesAsSet(bound.getKey()).stream())
                .anyMatch(NestableTransaction::isJpaUnit);
    }

    private static boolean isJpaUnit(Class<?> type) {
        return type.getName().equals(JPA_UNIT)
                || Arrays.stream(type.getInterfaces()).anyMatch(NestableTransaction::isJpaUnit);
    }
}

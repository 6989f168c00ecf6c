package io.nemcon.spring.transaction;

import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/** A transaction manager that forwards each of its steps to one of Nemcon's. */
interface ManagerAdapter {

    SpringTransactionManager manager();

    /** Copies the settings that Spring reads from the adapter itself. */
    static void copySettings(AbstractPlatformTransactionManager from, AbstractPlatformTransactionManager to) {
        to.setDefaultTimeout(from.getDefaultTimeout());
        to.setTransactionExecutionListeners(from.getTransactionExecutionListeners());
        to.setTransactionSynchronization(from.getTransactionSynchronization());
        to.setRollbackOnCommitFailure(from.isRollbackOnCommitFailure());
        to.setValidateExistingTransaction(from.isValidateExistingTransaction());
        to.setNestedTransactionAllowed(from.isNestedTransactionAllowed());
        to.setGlobalRollbackOnParticipationFailure(from.isGlobalRollbackOnParticipationFailure());
        to.setFailEarlyOnGlobalRollbackOnly(from.isFailEarlyOnGlobalRollbackOnly());
    }
}

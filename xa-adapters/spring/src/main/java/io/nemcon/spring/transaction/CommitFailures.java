package io.nemcon.spring.transaction;

import io.nemcon.client.internal.EarlierFailure;
import io.nemcon.client.jta.RolledBackException;
import io.nemcon.client.risk.RiskRefusedException;
import io.nemcon.core.protocol.Reason;
import java.sql.SQLException;
import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.support.PersistenceExceptionTranslator;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.jdbc.support.SQLExceptionTranslator;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.UnexpectedRollbackException;

/**
 * Gives a commit that ended in a rollback the exception that Spring's local transaction managers throw, so that retries
 * and exception handlers still match.
 */
record CommitFailures(ListableBeanFactory beans) {

    RuntimeException translate(UnexpectedRollbackException failure) {
        if (!(failure.getCause() instanceof RolledBackException rolledBack)) {
            return failure;
        }
        String message = String.valueOf(rolledBack.getMessage());
        // After a timeout or the loss of a lock, a driver's error is only a consequence.
        boolean byWork = rolledBack.reason() != Reason.TIMEOUT && rolledBack.reason() != Reason.LOCK_LOST;
        RuntimeException translated = byWork ? translate(message, rolledBack.getCause()) : null;
        return translated == null ? new UnexpectedRollbackException(message, rolledBack) : translated;
    }

    private @Nullable RuntimeException translate(String message, @Nullable Throwable cause) {
        if (cause instanceof DataAccessException translated) {
            return translated;
        } else if (cause != null && EarlierFailure.isOne(cause)) {
            return null; // A handler of duplicate keys would take the rollback for work that is done.
        } else if (cause instanceof RiskRefusedException) {
            return null; // JPA would take it for a misuse of its own API.
        } else if (cause instanceof SQLException refused) {
            return beans.getBeanProvider(SQLExceptionTranslator.class)
                    .getIfUnique(SQLExceptionSubclassTranslator::new)
                    .translate(message, null, refused);
        }
        return cause instanceof RuntimeException thrown ? translateFlush(message, thrown) : null;
    }

    /** Translates what a persistence provider threw when it wrote its changes. */
    private @Nullable RuntimeException translateFlush(String message, RuntimeException thrown) {
        Collection<PersistenceExceptionTranslator> providers = beans.getBeansOfType(
                        PersistenceExceptionTranslator.class, false, false)
                .values();
        for (PersistenceExceptionTranslator provider : providers) {
            DataAccessException translated = provider.translateExceptionIfPossible(thrown);
            if (translated != null) {
                return translated;
            }
        }
        return providers.isEmpty() ? null : new TransactionSystemException(message, thrown);
    }
}

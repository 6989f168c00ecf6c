package io.nemcon.jms;

import io.nemcon.client.Nemcon;
import io.nemcon.client.branch.Enlister;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Reports the risks that show when a thread sends or receives. Thread-safe. */
final class MessageRisks {

    private final RiskRegistry risks;
    private final TransactionManager transactions;
    private final Enlister enlister;

    MessageRisks(Nemcon nemcon) {
        this.risks = RiskRegistry.of(nemcon.risks());
        this.transactions = nemcon.transactionManager();
        this.enlister = nemcon.enlister();
    }

    /** Returns a destination's name in the form of a risk's subject. */
    static String subjectOf(@Nullable Object destination) throws JMSException {
        if (destination instanceof Queue queue) {
            return subjectOf(queue.getQueueName());
        }
        return destination instanceof Topic topic
                ? subjectOf(topic.getTopicName())
                : String.valueOf(destination).replace(' ', '_').replace(',', '_');
    }

    /** Whether the calling thread has a transaction whose commit or rollback has not begun. */
    boolean isInTransaction() {
        return openTransaction() != null;
    }

    /**
     * Records a risk of the calling thread's work.
     *
     * @throws RiskRefusedException if it is refused. The thread's transaction can then only roll back
     */
    void check(RiskKind kind, String subject, String detail) {
        try {
            risks.check(kind, subject, detail);
        } catch (RiskRefusedException refused) {
            Transaction transaction = openTransaction();
            if (transaction != null) {
                TransactionControl.of(transaction).setRollbackOnlyAfterRefusal(refused);
            }
            throw refused;
        }
    }

    /** Repeats the refusal of this risk, if there was one. */
    void checkAgain(RiskKind kind, String subject) {
        Risk refused = risks.refused(kind, subject);
        if (refused != null) {
            check(kind, subject, refused.detail());
        }
    }

    /**
     * Runs the checks for a message that a thread without a transaction is about to send.
     *
     * @throws RiskRefusedException if one of them finds a risk that is refused
     */
    void beforeSendWithoutTransaction(String resource) {
        try {
            risks.writes().beforeWriteOutsideTransaction(resource);
        } catch (SQLException refused) {
            RiskRefusedException cause = RiskRegistry.refusalIn(refused);
            throw cause == null ? new IllegalStateException(refused.getMessage(), refused) : cause;
        }
        String lock = enlister.lockThatNeedsGuard();
        if (lock != null) {
            risks.check(
                    RiskKind.CONNECTION_OUTSIDE_TRANSACTION,
                    resource,
                    "A thread that holds " + lock + " sends to " + resource + " without a transaction, so the message"
                            + " would go out even if the lock had been lost");
        }
    }

    private @Nullable Transaction openTransaction() {
        try {
            int status = transactions.getStatus();
            return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK
                    ? transactions.getTransaction()
                    : null;
        } catch (SystemException unknown) {
            throw new IllegalStateException("the status of the thread's transaction is not known", unknown);
        }
    }
}

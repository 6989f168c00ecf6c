package io.nemcon.spring.boot.risk;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.jta.TransactionControl;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskRefusedException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;

/** Reports a message that a transaction sends to a broker which cannot take part in it. Thread-safe. */
final class DirectMessages {
    private final Supplier<Nemcon> nemcon;

    DirectMessages(BeanFactory beans) {
        this.nemcon = SingletonSupplier.of(() -> beans.getBean(Nemcon.class));
    }

    /** @throws RiskRefusedException if the message is refused. The transaction can then only roll back */
    void beforeSend(String bean, String broker) {
        TransactionManager transactions = nemcon.get().transactionManager();
        try {
            int status = transactions.getStatus();
            if (status != Status.STATUS_ACTIVE && status != Status.STATUS_MARKED_ROLLBACK) {
                return;
            }
            TransactionControl control = TransactionControl.of(transactions.getTransaction());
            if (!control.settings().readOnly()) {
                check(bean, broker, control);
            }
        } catch (SystemException unknown) {
            throw new IllegalStateException("the status of the thread's transaction is not known", unknown);
        }
    }

    private void check(String bean, String broker, TransactionControl control) {
        try {
            RiskRegistry.of(nemcon.get().risks())
                    .check(
                            RiskKind.BROKER_WITHOUT_XA,
                            bean,
                            "a transaction sends a message to " + broker + " through the bean '" + bean + "'");
        } catch (RiskRefusedException refused) {
            control.setRollbackOnlyAfterRefusal(refused);
            throw refused;
        }
    }
}

package io.nemcon.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.arjuna.ats.arjuna.coordinator.ActionStatus;
import com.arjuna.ats.arjuna.coordinator.BasicAction;
import com.arjuna.ats.internal.arjuna.thread.ThreadActionData;
import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import java.lang.reflect.Field;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** Nemcon finds Narayana by reflection. This module is the one that has the real library. */
class NarayanaTransactionTest {

    @Test
    void aWriteInATransactionOfNarayanaIsRefused() throws SQLException, ReflectiveOperationException {
        try (Nemcon nemcon =
                Nemcon.open(NemconConfig.inMemory().risks(RiskPolicy.REFUSE).acceptedRisks("in-memory-ledger"))) {
            nemcon.enlister().beforeUnenlistedWrite("shop");
            assertThat(nemcon.risks().list()).noneMatch(risk -> risk.kind() == RiskKind.FOREIGN_TRANSACTION);

            ThreadActionData.pushAction(runningAction());
            try {
                assertThatThrownBy(() -> nemcon.enlister().beforeUnenlistedWrite("shop"))
                        .hasMessageContainingAll(RiskKind.FOREIGN_TRANSACTION.id(), "Narayana");
            } finally {
                ThreadActionData.popAction();
            }
        }
    }

    /** The action is never begun, because that would start Narayana's object store and status server. */
    private static BasicAction runningAction() throws ReflectiveOperationException {
        BasicAction action = new BasicAction();
        Field status = BasicAction.class.getDeclaredField("actionStatus");
        status.setAccessible(true);
        status.setInt(action, ActionStatus.RUNNING);
        return action;
    }
}

package io.nemcon.seata.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.seata.service.Transfers;
import io.nemcon.seata.systems.Deployment;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Compares the money in a system's databases with what it was when this object was created. */
final class Audit {

    private final Deployment deployment;
    private final List<Long> before;

    Audit(Deployment deployment) throws SQLException {
        this.deployment = deployment;
        this.before = deployment.databases().settledMoney();
    }

    /**
     * Checks that a transfer changes all three databases, and that a failure in the third service leaves all three
     * unchanged. The control has to keep the changes, which shows that there were changes to roll back.
     */
    static void checkAtomicity(Deployment deployment) throws IOException, SQLException {
        try (TransferClient client = new TransferClient(deployment.url(), 1)) {
            Audit commit = new Audit(deployment);
            assertThat(client.transfer())
                    .as("failure of the first transfer of %s", deployment.system())
                    .isEmpty();
            commit.requireWholeTransfers(1, 1);

            Audit rollback = new Audit(deployment);
            assertThat(client.transferThatFails().orElse("no failure"))
                    .as("answer of %s", deployment.system())
                    .contains(Transfers.REQUESTED_FAILURE);
            int kept = deployment.system().isAtomic() ? 0 : 1;
            rollback.requireWholeTransfers(kept, kept);
        }
    }

    /** Waits for the second phase, and checks that the total is unchanged and that so many transfers were made. */
    void requireWholeTransfers(long least, long most) throws SQLException {
        List<Long> after = deployment.databases().settledMoney();
        long transfers = after.get(2) - before.get(2);
        assertThat(after)
                .as("money in the databases of %s, which was %s", deployment.system(), before)
                .containsExactly(before.get(0) - 2 * transfers, before.get(1) + transfers, before.get(2) + transfers);
        assertThat(transfers)
                .as("transfers in the databases of %s", deployment.system())
                .isBetween(least, most);
    }
}

package io.nemcon.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.LedgerVersions;
import java.util.List;
import org.junit.jupiter.api.Test;

class SavedStateTest {

    /** Otherwise its fencing tokens would be lower than those of the lost group until all its nodes have started. */
    @Test
    void aGroupThatIsRestoredFromAnOldBackupBeginsWithTheNewestLedgerVersion() {
        Ledger backup = new Ledger();
        backup.apply(1, 3, new Entry(5, List.of(new Command.FormGroup(new GroupId(9), 1))));
        SavedState saved = new SavedState(backup, null);

        saved.restore();

        assertThat(saved.ledger().version()).isEqualTo(LedgerVersions.OURS.newest());
        assertThat(saved.ledger().incarnation()).isEqualTo(2);
    }
}

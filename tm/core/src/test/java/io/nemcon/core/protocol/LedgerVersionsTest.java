package io.nemcon.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.LockName;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Commands that may be written while nodes are upgraded one by one. The third version brought a question about locks.
 */
class LedgerVersionsTest {

    private static final Command ASK_BACK = new Command.FromSession(
            new RequestHeader(new SessionId(1), 0, 1, 1), new LockCommand.AskBack(new LockName("cash")));

    private static final LedgerVersions THREE = new LedgerVersions(3, command -> command == ASK_BACK ? 3 : 1);
    private static final LedgerVersions LATER = new LedgerVersions(17, command -> 1);

    @Test
    void aGroupGoesAsFarAsTheOneThatKnowsLeast() {
        assertThat(LATER.common(Map.of())).isEqualTo(17);
        assertThat(LATER.common(Map.of("tm2", 19, "tm3", 18))).isEqualTo(17);
        assertThat(LATER.common(Map.of("tm2", 16, "observer", 15))).isEqualTo(15);
    }

    @Test
    void aMemberThatWasNotHeardCountsAsTheOldestThatIsAccepted() {
        assertThat(LATER.common(Map.of("tm2", 17, "observer", 0))).isEqualTo(LedgerVersions.OLDEST_PEER);
    }

    @Test
    void aCommandOfALaterVersionIsRefusedWithWhoIsInItsWay() {
        Map<String, Integer> others = Map.of("tm2", 2, "tm3", 0, "tm4", 3);
        assertThat(THREE.refusalOf(ASK_BACK, 2, others))
                .isEqualTo("AskBack needs version 3 of the ledger, and version 2 is in force; "
                        + "node tm2 knows only 2: upgrade it; node tm3 has not answered yet: start it");
        assertThat(THREE.refusalOf(ASK_BACK, 2, Map.of("tm4", 3))).endsWith("is in force; ask again in a moment");
        assertThat(THREE.refusalOf(ASK_BACK, 3, others)).isEmpty();
        assertThat(THREE.refusalOf(new Command.LeaderStarted(), 1, others)).isEmpty();
    }

    @Test
    void branchesAreAnnouncedFromTheSecondVersionOn() {
        Gtrid gtrid = new Gtrid(new GroupId(7), 1, new SessionId(1), 1);
        List<DecidedBranch> branches = List.of(new DecidedBranch(new ResourceName("stock"), 0, Witness.UNDO));
        Command announce = new Command.FromSession(
                new RequestHeader(new SessionId(1), 0, 1, 1), new LockCommand.Announce(gtrid, branches, List.of()));
        assertThat(LedgerVersions.OURS.refusalOf(announce, 1, Map.of("tm2", 1)))
                .isEqualTo("Announce needs version 2 of the ledger, and version 1 is in force; node tm2 knows only 1:"
                        + " upgrade it");
        assertThat(LedgerVersions.OURS.refusalOf(announce, 2, Map.of())).isEmpty();
    }

    @Test
    void deedsOutsideOfTheLedgerAreNotedFromTheFifthVersionOnAndOthersAlways() {
        Command note =
                new Command.FromOperator("ann", "daily", new OperatorCommand.Note("backup save", "x", true, "done"));
        assertThat(LedgerVersions.OURS.refusalOf(note, 4, Map.of("tm2", 4)))
                .startsWith("Note needs version 5 of the ledger, and version 4 is in force; node tm2 knows only 4");
        assertThat(LedgerVersions.OURS.refusalOf(note, 5, Map.of())).isEmpty();
        Command close = new Command.FromOperator("ann", "mended", new OperatorCommand.CloseIncident(7));
        assertThat(LedgerVersions.OURS.refusalOf(close, 1, Map.of("tm2", 1))).isEmpty();
    }

    @Test
    void foreignInstancesAreWrittenFromTheNinthVersionOn() {
        Command update = new Command.UpdateForeign(Command.UpdateForeign.Source.ZOOKEEPER, List.of(), List.of());
        assertThat(LedgerVersions.OURS.refusalOf(update, 8, Map.of("tm2", 8)))
                .startsWith("UpdateForeign needs version 9 of the ledger, and version 8 is in force");
        assertThat(LedgerVersions.OURS.refusalOf(update, 9, Map.of())).isEmpty();
    }

    @Test
    void instancesOfEurekaAndConsulAreWrittenFromTheTenthVersionOn() {
        Command update = new Command.UpdateForeign(Command.UpdateForeign.Source.CONSUL, List.of(), List.of());
        assertThat(LedgerVersions.OURS.refusalOf(update, 9, Map.of("tm2", 9)))
                .startsWith("UpdateForeign needs version 10 of the ledger, and version 9 is in force");
        assertThat(LedgerVersions.OURS.refusalOf(update, 10, Map.of())).isEmpty();
    }

    @Test
    void whoKnowsLessThanIsInForceIsToldWhatToDo() {
        assertThat(THREE.refusalOf(3)).isEmpty();
        assertThat(THREE.refusalOf(4))
                .isEqualTo("the group's ledger has version 4, and this node knows only 3:"
                        + " start it with the software that the other nodes have");
    }
}

package io.nemcon.core.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.core.id.Gtrid;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.id.SessionId;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.DecidedBranch;
import io.nemcon.core.protocol.Decision;
import io.nemcon.core.protocol.EndReason;
import io.nemcon.core.protocol.Entry;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.protocol.LedgerVersions;
import io.nemcon.core.protocol.OperatorCommand;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.protocol.Reason;
import io.nemcon.core.protocol.RequestHeader;
import io.nemcon.core.protocol.Result;
import io.nemcon.core.protocol.SessionCommand;
import io.nemcon.core.protocol.SessionKind;
import io.nemcon.core.protocol.Witness;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Knowledge of a resource's database since version 2 of the ledger. Version 1 stays as it was. */
class KnownDatabaseTest {

    private static final ResourceName STOCK = new ResourceName("stock");

    private final Ledger ledger = new Ledger();
    private SessionId shop = new SessionId(1);
    private SessionId billing = new SessionId(1);

    @BeforeEach
    void openTwoSessions() {
        apply(new Command.FormGroup(StoryNames.GROUP, StoryNames.INCARNATION));
        shop = open(1, "shop");
        billing = open(2, "billing");
    }

    @Test
    void resourceStaysBoundToFirstReportedDatabaseUnlessItMoved() {
        assertThat(recognize(shop, "7001/16384", "")).as("no agent yet").isInstanceOf(Result.NotApplicable.class);
        apply(request(shop, new SessionCommand.RegisterAgent(STOCK, 1)));

        assertThat(recognize(shop, "7001/16384", "7001/16384"))
                .as("merely compared")
                .isInstanceOf(Result.NotApplicable.class);
        assertThat(recognize(shop, "7001/16384", "")).isInstanceOf(Result.Done.class);
        assertThat(recognize(billing, "7001/16384", "")).as("the same").isInstanceOf(Result.Done.class);
        assertThat(recognize(billing, "9999/5", "")).isEqualTo(new Result.OtherDatabase("7001/16384", "shop"));
        assertThat(recognize(billing, "9999/5", "8888/1")).isEqualTo(new Result.OtherDatabase("7001/16384", "shop"));

        assertThat(recognize(billing, "7002/16384", "7001/16384")).as("moved").isInstanceOf(Result.Done.class);
        assertThat(recognize(shop, "7001/16384", "")).isEqualTo(new Result.OtherDatabase("7002/16384", "billing"));
    }

    @Test
    void databaseIdentitySurvivesSnapshot() {
        apply(new Command.RaiseVersion(LedgerVersions.WITH_DATABASES));
        apply(request(shop, new SessionCommand.RegisterAgent(STOCK, 1)));
        assertThat(LedgerSnapshot.write(ledger)[0]).as("while there is none").isEqualTo((byte) 7);
        recognize(shop, "7001/16384", "");

        Ledger read = LedgerSnapshot.read(LedgerSnapshot.write(ledger));

        assertThat(read.hash()).isEqualTo(ledger.hash());
        assertThat(read.resources.add(STOCK).database).isEqualTo("7001/16384");
        assertThat(read.resources.add(STOCK).databaseBy).isEqualTo("shop");
    }

    @Test
    void removedResourceNameCanBeReusedForAnotherDatabase() {
        apply(request(shop, new SessionCommand.RegisterAgent(STOCK, 1)));
        recognize(shop, "7001/16384", "");
        apply(new Command.EndSession(shop, EndReason.CLOSED, 1));
        apply(new Command.FromOperator("ann", "moved", new OperatorCommand.RemoveResource(STOCK, false)));
        apply(request(billing, new SessionCommand.RegisterAgent(STOCK, 1)));

        assertThat(recognize(billing, "9999/5", "")).isInstanceOf(Result.Done.class);
    }

    /** An old node reads no number in such a witness, so a new one must not either while both are there. */
    @Test
    void commitMarkerWithTimelineRaisesHighWaterMarkFromLedgerVersionTwo() {
        apply(request(shop, new SessionCommand.RegisterAgent(STOCK, 1)));
        commit(1, "1000/2");
        assertThat(mark()).isZero();

        apply(new Command.RaiseVersion(LedgerVersions.WITH_DATABASES));
        commit(2, "1001/2");
        commit(3, "990");

        assertThat(mark()).isEqualTo(1001);
    }

    /** Old agents understand nothing else. */
    @Test
    void commitMarkerOmitsTimelineInUnfinishedListButKeepsItInTransactionDetail() {
        apply(request(shop, new SessionCommand.RegisterAgent(STOCK, 1)));
        commit(1, "1000/2");

        assertThat(((Answer.Unfinished) ledger.answer(new Query.Unfinished(STOCK))).branches())
                .extracting(Answer.UnfinishedBranch::witness)
                .containsExactly(new Witness("1000"));
        assertThat(((Answer.TransactionDetail) ledger.answer(new Query.Transaction(gtrid(1)))).left())
                .extracting(DecidedBranch::witness)
                .containsExactly(new Witness("1000/2"));
    }

    @Test
    void restoreIncidentEvidenceNamesReportingSession() {
        SessionCommand.OpenIncident report =
                new SessionCommand.OpenIncident(IncidentKind.RESOURCE_SET_BACK, STOCK, "", "950 after 1000");
        apply(request(billing, report));
        assertThat(evidence()).as("as the first release has it").isEqualTo("950 after 1000");
        apply(new Command.FromOperator("ann", "seen", new OperatorCommand.CloseIncident(incident())));

        apply(new Command.RaiseVersion(LedgerVersions.WITH_DATABASES));
        apply(request(billing, report));

        assertThat(evidence()).isEqualTo("950 after 1000; reported by 'billing' (" + billing + ")");
    }

    private long incident() {
        return ledger.incidents.all().iterator().next().incident();
    }

    private String evidence() {
        return ledger.incidents.all().iterator().next().evidence();
    }

    private long mark() {
        return ((Answer.Standing) ledger.answer(new Query.Standing(STOCK))).mark();
    }

    private void commit(long sequence, String witness) {
        apply(request(
                shop,
                new SessionCommand.Decide(
                        gtrid(sequence),
                        Decision.COMMIT,
                        Reason.NONE,
                        List.of(new DecidedBranch(STOCK, 1, new Witness(witness))))));
    }

    private Gtrid gtrid(long sequence) {
        return new Gtrid(StoryNames.GROUP, StoryNames.INCARNATION, shop, sequence);
    }

    private Result recognize(SessionId session, String database, String before) {
        return apply(request(session, new SessionCommand.Recognize(STOCK, database, before)));
    }

    private SessionId open(long key, String name) {
        return ((Result.SessionOpened) apply(new Command.OpenSession(1, key, SessionKind.CLIENT, name, 10_000)))
                .session();
    }

    private static Command request(SessionId session, SessionCommand body) {
        return new Command.FromSession(new RequestHeader(session, RequestHeader.IDEMPOTENT, 1, 1), body);
    }

    private Result apply(Command command) {
        long index = ledger.index() + 1;
        return ledger.apply(index, 1, new Entry(index * 1_000, List.of(command)))
                .results()
                .get(0);
    }
}

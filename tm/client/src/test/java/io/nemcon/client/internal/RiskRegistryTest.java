package io.nemcon.client.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.nemcon.client.Nemcon;
import io.nemcon.client.NemconConfig;
import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.Risk.Status;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.client.risk.RiskRefusedException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RiskRegistryTest {
    // The page's test looks for tests that provoke each kind, so these are not named as constants.
    private static final RiskKind CALL = RiskKind.withId("undeclared-service").orElseThrow();
    private static final RiskKind DISK = RiskKind.withId("unforced-commits").orElseThrow();

    private static RiskRegistry refusing(String... accepted) {
        return new RiskRegistry(RiskPolicy.REFUSE, List.of(accepted), false);
    }

    @ParameterizedTest
    @CsvSource({
        "undeclared-service, ACCEPTED",
        "undeclared-service:mail, ACCEPTED",
        "undeclared-service:mail:8025, ACCEPTED",
        "undeclared-service:mail:80, REFUSED",
        "undeclared-service:mai, REFUSED",
        "undeclared-service:, REFUSED",
        "unforced-commits, REFUSED"
    })
    void anEntryAcceptsItsKindOrWholePartsOfASubject(String entry, Status status) {
        assertThat(refusing(entry).report(CALL, "mail:8025", "a call").status()).isEqualTo(status);
    }

    @Test
    void aDeliveryThatWaitsForAnotherLedgerStopsNoStart() {
        RiskRegistry risks = refusing();
        for (String id : List.of("shared-embedded-ledger", "several-groups")) {
            assertThat(risks.report(RiskKind.withId(id).orElseThrow(), "orders", "another one delivers")
                            .status())
                    .isEqualTo(Status.REFUSED);
        }

        assertThatCode(risks::requireNoneRefused).doesNotThrowAnyException();
    }

    @Test
    void aRiskIsListedOnceAndRefusedEachTime() {
        RiskRegistry risks = refusing();
        AtomicInteger changes = new AtomicInteger();
        risks.onChange(changes::incrementAndGet);

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> risks.check(CALL, "mail", "a call")).isInstanceOf(RiskRefusedException.class);
        }

        assertThat(risks.list()).hasSize(1);
        assertThat(changes).hasValue(1);
    }

    @Test
    void subjectsBeyondTheLimitAreStillRefusedAndDoNotCrowdOutOtherKinds() {
        RiskRegistry risks = refusing();
        for (int i = 0; i <= RiskRegistry.SUBJECTS_MAX; i++) {
            assertThat(risks.report(CALL, "host" + i, "a call").status()).isEqualTo(Status.REFUSED);
        }
        risks.report(DISK, "orders", "fsync is off");

        assertThat(risks.list())
                .hasSize(RiskRegistry.SUBJECTS_MAX + 1)
                .last()
                .extracting(Risk::kind)
                .isEqualTo(DISK);
    }

    @Test
    void acceptedSubjectsDoNotHideOneThatIsNot() {
        RiskRegistry risks = refusing("undeclared-service:mail");
        for (int i = 0; i <= RiskRegistry.SUBJECTS_MAX; i++) {
            risks.report(CALL, "mail:" + i, "a call");
        }
        risks.report(CALL, "payment", "a call");

        assertThat(risks.needingAttention()).extracting(Risk::subject).containsExactly("payment");
    }

    @Test
    void aRiskOfTheOnlyResourceIsNotListedUntilItStopsATransactionWithOthers() {
        RiskRegistry risks = refusing();
        risks.reportResource(DISK, "orders", "fsync is off");
        risks.checkBeforeOpening("orders");
        risks.expectResource("orders");
        assertThat(risks.refusalOfResource("orders", true)).isNull();
        assertThat(risks.list()).isEmpty();

        assertThat(risks.refusalOfResource("orders", false))
                .isEqualTo(risks.refused(DISK, "orders"))
                .isNotNull();
        assertThat(risks.refusalOfResource("orders", true)).isNull();
        assertThat(risks.refusalOfResource("stock", false)).isNull();

        risks.withdraw(DISK, "orders");
        assertThat(risks.refusalOfResource("orders", false)).isNull();
        assertThat(risks.list()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"orders", "stock"})
    void theSecondResourceIsRefusedForARiskOfEither(String unsafe) {
        RiskRegistry risks = refusing();
        risks.expectResource("orders");
        risks.reportResource(DISK, unsafe, "fsync is off");

        assertThatThrownBy(() -> risks.checkBeforeOpening("stock"))
                .isInstanceOf(RiskRefusedException.class)
                .hasMessageContaining(DISK.id() + ":" + unsafe);
    }

    @Test
    void aThirdResourceIsNotRefusedForARiskThatAnotherOneHasGotSinceTheStart() {
        RiskRegistry risks = refusing();
        risks.expectResource("orders");
        risks.expectResource("stock");
        risks.reportResource(DISK, "orders", "fsync is off");

        assertThatCode(() -> risks.checkBeforeOpening("tenant")).doesNotThrowAnyException();
        assertThat(risks.list()).extracting(Risk::status).containsExactly(Status.REFUSED);
    }

    @Test
    void aCheckThatCouldNotRunStopsNothingAndNeverHidesARisk() {
        RiskRegistry risks = refusing();
        risks.notChecked(DISK, "orders", "the server is down");
        risks.requireNoneRefused();
        assertThat(risks.list()).extracting(Risk::status).containsExactly(Status.NOT_CHECKED);

        risks.report(DISK, "orders", "fsync is off");
        risks.notChecked(DISK, "orders", "the server is down");
        assertThat(risks.list()).extracting(Risk::status).containsExactly(Status.REFUSED);
    }

    @Test
    void noTransactionBeginsAfterARefusedChangeOfTheGroupEvenIfItCouldDoWithoutTheGroup() {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory().risks(RiskPolicy.REFUSE))) {
            RiskRegistry.of(nemcon.risks())
                    .report(RiskKind.withId("changed-group").orElseThrow(), "", "another group");

            assertThatThrownBy(nemcon.transactionManager()::begin).hasCauseInstanceOf(RiskRefusedException.class);
        }
    }

    @Test
    void risksAreRefusedByDefaultAndAnUnknownIdAcceptsNothing() {
        try (Nemcon nemcon = Nemcon.open(NemconConfig.inMemory().acceptedRisks("undeclared", "lost-update:item"))) {
            assertThatThrownBy(() -> RiskRegistry.of(nemcon.risks()).check(CALL, "mail", "a call"))
                    .isInstanceOf(RiskRefusedException.class);
        }
    }

    @ParameterizedTest
    @EnumSource(RiskKind.class)
    void aNoteStopsNothingAndEveryOtherKindIsRefused(RiskKind kind) {
        Risk risk = refusing().report(kind, "orders", "Something is wrong");

        assertThat(risk.status()).isEqualTo(kind.isNote() ? Status.NOTE : Status.REFUSED);
        assertThat(risk.needsAttention()).isEqualTo(!kind.isNote());
    }

    @Test
    void aResourceCountsOnceAndUntilItIsClosed() {
        RiskRegistry risks = refusing();
        risks.expectResource("orders");
        risks.expectResource("orders");
        assertThat(risks.hasSeveralResources()).isFalse();
        risks.expectResource("stock");
        assertThat(risks.hasSeveralResources()).isTrue();
        risks.resourceClosed("stock");
        assertThat(risks.hasSeveralResources()).isFalse();
    }

    @Test
    void aLedgerInMemoryAcceptsOnlyRisksThatNeedACrash() {
        RiskRegistry risks = new RiskRegistry(RiskPolicy.REFUSE, List.of(), true);

        assertThat(risks.report(DISK, "orders", "fsync is off").status()).isEqualTo(Status.ACCEPTED);
        assertThat(risks.report(CALL, "mail", "a call").status()).isEqualTo(Status.REFUSED);
    }
}

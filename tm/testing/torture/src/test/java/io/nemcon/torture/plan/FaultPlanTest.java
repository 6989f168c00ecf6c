package io.nemcon.torture.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FaultPlanTest {

    private static final long MINUTES_MS = 600_000;

    private static FaultPlan plan(long seed) {
        return FaultPlan.draw(seed, MINUTES_MS, ProcessNames.usual(), Setup.PLAIN, "bank-a");
    }

    @Test
    void sameSeedGivesSamePlanAndDifferentSeedGivesDifferentPlan() {
        assertThat(plan(1)).isEqualTo(plan(1)).isNotEqualTo(plan(2));
    }

    @Test
    void aReducedPlanKeepsTheFaultsThatReplaceAServer() {
        FaultPlan plan = FaultPlan.draw(1, MINUTES_MS, ProcessNames.usual(), Setup.RESTORE, "bank-a");

        assertThat(plan.reducedTo(100)).isEqualTo(plan);
        assertThat(plan.reducedTo(30).faults())
                .isSubsetOf(plan.faults())
                .hasSizeBetween(plan.faults().size() / 5, plan.faults().size() * 2 / 5);
        assertThat(plan.reducedTo(0).counts()).containsOnlyKeys(PlannedFaultKind.BACKUP_RESTORED);
    }

    @Test
    void planContainsEveryGeneralFaultKindAndAllFaultsEndInTime() {
        FaultPlan plan = plan(3);

        EnumSet<PlannedFaultKind> expected = EnumSet.range(PlannedFaultKind.NODE_KILL, PlannedFaultKind.LINK_CUT);
        expected.removeIf(PlannedFaultKind::isOfSetup);
        assertThat(plan.counts().keySet()).isEqualTo(expected);
        assertThat(plan.faults()).allSatisfy(fault -> assertThat(fault.endMs()).isLessThanOrEqualTo(MINUTES_MS));
    }

    @Test
    void faultsOfSameLaneNeverOverlapExceptLinkFaults() {
        Map<Lane, Long> freeFromMs = new EnumMap<>(Lane.class);
        for (PlannedFault fault : plan(4).faults()) {
            if (!fault.kind().onLink()) {
                assertThat(fault.atMs())
                        .isGreaterThan(freeFromMs.getOrDefault(fault.kind().lane(), -1L));
                freeFromMs.put(fault.kind().lane(), fault.endMs());
            }
        }
        assertThat(freeFromMs.keySet()).isEqualTo(EnumSet.complementOf(EnumSet.of(Lane.LINKS)));
    }

    @Test
    void multiProcessFaultsListAllVictimsAndAreRare() {
        ProcessNames cast = ProcessNames.usual();
        List<PlannedFault> wide =
                plan(6).faults().stream().filter(fault -> fault.kind().wide()).toList();
        List<PlannedFault> ofWholeLanes = plan(6).faults().stream()
                .filter(fault -> EnumSet.of(Lane.NODES, Lane.APPS, Lane.DATABASES)
                        .contains(fault.kind().lane()))
                .toList();

        assertThat(wide).isNotEmpty().hasSizeLessThan(ofWholeLanes.size() / 3).allSatisfy(fault -> {
            List<String> victims = fault.victims();
            switch (fault.kind()) {
                case MAJORITY_KILL, MAJORITY_PAUSE ->
                    assertThat(cast.nodes()).containsAll(victims).hasSizeLessThan(2 * victims.size());
                case GROUP_KILL -> assertThat(victims).isEqualTo(cast.nodes());
                case APPS_KILL -> assertThat(victims).isEqualTo(cast.apps());
                default -> assertThat(victims).isEqualTo(cast.databases());
            }
        });
        assertThat(ofWholeLanes)
                .filteredOn(fault -> !fault.kind().wide())
                .allSatisfy(fault -> assertThat(fault.victims()).hasSize(1));
    }

    @Test
    void linkFaultsHaveDistinctEndsAndNeverDropOrDuplicateDatabaseTraffic() {
        Set<PlannedFault> links =
                plan(5).faults().stream().filter(fault -> fault.kind().onLink()).collect(Collectors.toSet());

        assertThat(links)
                .isNotEmpty()
                .allSatisfy(fault -> assertThat(fault.from()).isNotEqualTo(fault.to()))
                .filteredOn(fault -> fault.to().startsWith("bank"))
                .extracting(PlannedFault::kind)
                .doesNotContain(PlannedFaultKind.LINK_DROP, PlannedFaultKind.LINK_DUPLICATE);
    }
}

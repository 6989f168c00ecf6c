package io.nemcon.core.recovery;

import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.GroupId;
import io.nemcon.core.id.ResourceName;
import io.nemcon.core.protocol.Answer.IncidentInfo;
import io.nemcon.core.protocol.IncidentKind;
import io.nemcon.core.text.Durations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Rules for branches that another transaction manager or another group has prepared. Not thread-safe. */
final class ForeignBranch {

    /** When each branch of the latest scan was first listed. XA does not tell the age of a branch. */
    private Map<String, Long> firstListedMs = new HashMap<>();

    /** Reports those that have been prepared for so long that a person should know. */
    void report(
            List<Listed> listed,
            long nowMs,
            GroupId group,
            ResourceName resource,
            RecoverySettings settings,
            RoundReports reports) {
        Map<String, Long> before = firstListedMs;
        firstListedMs = new HashMap<>();
        for (Listed one : listed) {
            if (!isOne(one, group)) {
                continue;
            }
            long sinceMs = one.atWork() ? nowMs : before.getOrDefault(one.text(), nowMs);
            firstListedMs.put(one.text(), sinceMs);
            long ageMs = Math.max(one.preparedAgoMs(), nowMs - sinceMs);
            boolean ofLostGroup = maybeOfLostGroup(one, group, resource);
            long afterMs = ofLostGroup ? settings.inquireAfterMs() : settings.foreignAfterMs();
            if (ageMs >= afterMs) {
                reports.incident(IncidentKind.FOREIGN_BRANCH, one.text(), evidence(ageMs, ofLostGroup));
            }
        }
    }

    private static boolean isOne(Listed one, GroupId group) {
        BranchId branch = one.branch();
        return branch == null || !branch.gtrid().group().equals(group);
    }

    /**
     * Whether it is another group's branch of this very resource. Groups seldom share one, but a group that lost its
     * log is formed anew: then nobody is left to end the branch, and a person should hear of it soon.
     */
    private static boolean maybeOfLostGroup(Listed one, GroupId group, ResourceName resource) {
        BranchId branch = one.branch();
        return branch != null && !branch.gtrid().group().equals(group) && branch.resourceHash() == resource.hash();
    }

    private static String evidence(long ageMs, boolean maybeOfLostGroup) {
        String since = "the branch was prepared at least " + Durations.rounded(ageMs) + " ago by another ";
        return since
                + (maybeOfLostGroup
                        ? IncidentInfo.OTHER_LEDGER + "; if that one has lost its log, for example with a container's"
                                + " disk, an operator must finish the branch"
                        : "transaction manager or group, which must commit or roll it back; it holds its locks"
                                + " until then");
    }
}

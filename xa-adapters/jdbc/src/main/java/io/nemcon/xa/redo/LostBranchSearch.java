package io.nemcon.xa.redo;

import io.nemcon.core.id.BranchId;
import io.nemcon.xa.redo.BranchLookup.Evidence;
import io.nemcon.xa.redo.BranchLookup.Finding;
import io.nemcon.xa.redo.Redo.Presence;
import io.nemcon.xa.redo.file.ChangedBranch;
import io.nemcon.xa.redo.file.RedoFiles;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One pass through the redo files, which finds the branches that a database has lost. Not thread-safe.
 *
 * <p>The purge watermark does not prove that a branch is present, because a restored database raises it past the lost
 * branches too. But a restore loses only the end of a database's history. So purged branches, and those of deleted
 * files, are confirmed by a later branch that the database has never lost, unless a restore lies between them. Whatever
 * stays unconfirmed is reported as a doubt.
 */
final class LostBranchSearch implements RedoFiles.Visitor<SQLException> {

    private final BranchLookup lookup;
    private final Redo.Choice filter;
    private final List<ChangedBranch> pendingLookups = new ArrayList<>();
    private final Map<BranchId, Presence> missing = new HashMap<>();
    private final List<String> doubts = new ArrayList<>();
    private long checkedCount;
    private long unverifiedCount;
    private boolean firstBranchNeverLost;
    private boolean limitReached;

    // ---- What awaits confirmation by a later branch

    private final List<Path> filesAfterGaps = new ArrayList<>();
    private long purgedCount;
    private long newestPurgedAtMs;

    LostBranchSearch(BranchLookup lookup, Redo.Choice filter) {
        this.lookup = lookup;
        this.filter = filter;
    }

    @Override
    public void visit(ChangedBranch part) throws SQLException {
        // A branch that does not match may still confirm an earlier one that does.
        boolean needed = filter.matches(part) || purgedCount > 0 || !pendingLookups.isEmpty();
        if (part.isLastPart() && needed && !limitReached) {
            pendingLookups.add(part.withoutRows());
            if (pendingLookups.size() == BranchLookup.BATCH_SIZE) {
                lookUpPending();
            }
        }
    }

    @Override
    public void onGapBefore(Path file) throws SQLException {
        if (filter.gtrid() == null) {
            lookUpPending();
            filesAfterGaps.add(file);
        }
    }

    @Override
    public void onRestore() throws SQLException {
        lookUpPending();
        reportUnconfirmed();
    }

    /** Returns the result, after all files have been read. */
    Redo.Lost finish() throws SQLException {
        lookUpPending();
        reportUnconfirmed();
        if (limitReached) {
            doubts.add("more transactions are missing than the " + Redo.MISSING_MAX
                    + " that one run can replay: repeat the command");
        }
        if (filter.gtrid() != null && checkedCount == 0) {
            doubts.add("transaction " + filter.gtrid() + " is not in the redo log: check --gtrid, --from and --since");
        }
        boolean complete = firstBranchNeverLost && doubts.isEmpty() && filter.gtrid() == null;
        return new Redo.Lost(missing, checkedCount, unverifiedCount, doubts, complete);
    }

    private void lookUpPending() throws SQLException {
        Map<BranchId, Finding> findings = lookup.lookUp(pendingLookups);
        for (ChangedBranch branch : pendingLookups) {
            Finding finding = Objects.requireNonNull(findings.get(branch.id()));
            if (finding.evidence() == Evidence.LOSS) {
                reportUnconfirmed();
            } else if (finding.evidence() != Evidence.NONE) {
                clearUnconfirmed();
            }
            if (filter.matches(branch)) {
                count(branch, finding);
            }
        }
        pendingLookups.clear();
    }

    private void count(ChangedBranch branch, Finding finding) {
        if (finding.presence() != Presence.THERE) {
            if (missing.size() == Redo.MISSING_MAX) {
                limitReached = true;
                return;
            }
            missing.put(branch.id(), finding.presence());
        } else if (finding.evidence() == Evidence.NONE) {
            purgedCount++;
            newestPurgedAtMs = Math.max(newestPurgedAtMs, branch.preparedAtMs());
        }
        if (checkedCount++ == 0) {
            firstBranchNeverLost = finding.presence() == Presence.THERE
                    && (finding.evidence() == Evidence.ORIGINAL_MARKER || finding.evidence() == Evidence.NONE);
        }
    }

    private void reportUnconfirmed() {
        for (Path file : filesAfterGaps) {
            doubts.add("the redo files before " + file + " are gone, and the database may lack their transactions:"
                    + " put the files back, or restore a newer backup");
        }
        if (purgedCount > 0) {
            Instant after = Instant.ofEpochMilli(newestPurgedAtMs + 1);
            doubts.add("the database may lack up to " + purgedCount + " of the transactions before " + after
                    + ", because it has purged its records of that time (redo.keepInDatabase): compare their rows"
                    + " with 'nemcon redo show', and then leave them out with --since " + after);
        }
        unverifiedCount += purgedCount;
        clearUnconfirmed();
    }

    private void clearUnconfirmed() {
        filesAfterGaps.clear();
        purgedCount = 0;
    }
}

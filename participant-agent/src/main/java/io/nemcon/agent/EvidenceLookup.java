package io.nemcon.agent;

import io.nemcon.agent.BranchEvidence.Finding;
import io.nemcon.agent.ForeignBranches.Question;
import io.nemcon.core.id.BranchId;
import io.nemcon.core.id.DeciderTag;
import io.nemcon.core.recovery.Listed;
import io.nemcon.node.host.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks in one resource for evidence about the transactions of other ledgers. Agent thread only. */
final class EvidenceLookup {

    private static final Logger LOG = LoggerFactory.getLogger(EvidenceLookup.class);

    /** Questions that one round answers, so that this ledger's own recovery does not wait. */
    private static final int QUESTIONS_MAX = 50;

    /** Branch numbers whose markers are looked up. Only its ledger knows which numbers a transaction has used. */
    private static final int BRANCH_NUMBERS_MAX = 16;

    /**
     * Age of a branch up to which a missing decision row is proof. After {@link DecisionRecords#KEPT_MS} the other
     * ledger may have deleted the row, because it had the decision itself. The rest is a margin for clock skew.
     */
    private static final long PROVABLE_MS = DecisionRecords.KEPT_MS * 3 / 4;

    private final Host host;
    private final RecoverableResource resource;
    private final ForeignBranches branches;

    EvidenceLookup(Host host, RecoverableResource resource, ForeignBranches branches) {
        this.host = host;
        this.resource = resource;
        this.branches = branches;
    }

    boolean hasQuestions() {
        return !branches.questionsFor(resource.name(), 1).isEmpty();
    }

    /**
     * Answers the questions that are due. Returns false if the resource failed, and so has closed its connection.
     *
     * @param mayHaveLostCommits whether the database is suspected of having been restored or replaced
     */
    boolean answerQuestions(boolean mayHaveLostCommits) {
        List<Question> questions = branches.questionsFor(resource.name(), QUESTIONS_MAX);
        int answered = 0;
        try {
            List<Listed> listed = questions.isEmpty() ? List.of() : RecoveryRound.preparedIn(resource);
            for (Question question : questions) {
                branches.answer(question.id(), resource.name(), find(question, listed, mayHaveLostCommits));
                answered++;
            }
        } catch (ResourceUnreachableException failed) {
            LOG.debug("resource {} could not be asked about a transaction of another ledger", resource.name(), failed);
            questions
                    .subList(answered, questions.size())
                    .forEach(question -> branches.answer(question.id(), resource.name(), Finding.NO_ANSWER));
            return false;
        }
        return true;
    }

    private Finding find(Question question, List<Listed> listed, boolean mayHaveLostCommits)
            throws ResourceUnreachableException {
        List<BranchId> ended = possibleBranches(question.id());
        boolean prepared = ended.removeAll(listed.stream().map(Listed::branch).toList());
        if (resource.hasCommittedAny(ended)) {
            return Finding.COMMIT_MARKER;
        }
        DecisionRecords records = resource.decisions();
        boolean mayRuleOut = question.listed().decider().equals(DeciderTag.of(resource.name()))
                && !(records instanceof PlainDecisionRecords)
                && !mayHaveLostCommits
                && isYoung(question);
        DecisionRecords.Answer answer = records.ask(question.id().gtrid(), mayRuleOut);
        if (answer instanceof DecisionRecords.Committed) {
            return Finding.DECISION_ROW;
        }
        if (mayRuleOut && answer instanceof DecisionRecords.NotCommitted && isYoung(question)) {
            return Finding.RULED_OUT;
        }
        return prepared ? Finding.PREPARED : Finding.NOTHING;
    }

    /** A database that records the last resource of a branch also knows its exact age. */
    private boolean isYoung(Question question) {
        long listedAgoMs = TimeUnit.NANOSECONDS.toMillis(host.nanoTime() - question.listedNanos());
        return question.listed().preparedAgoMs() + listedAgoMs < PROVABLE_MS;
    }

    /** Returns the ids that this resource's branch of the same transaction may have. */
    private List<BranchId> possibleBranches(BranchId other) {
        List<BranchId> possible = new ArrayList<>();
        for (int number = 0; number < BRANCH_NUMBERS_MAX; number++) {
            BranchId id = BranchId.of(other.gtrid(), resource.name(), number);
            possible.add(other.mayBeDecidedElsewhere() ? id.decidedElsewhere() : id);
        }
        return possible;
    }
}

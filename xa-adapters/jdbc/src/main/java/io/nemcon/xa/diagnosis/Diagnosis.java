package io.nemcon.xa.diagnosis;

import io.nemcon.xa.diagnosis.Finding.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Result of examining a database. Immutable.
 *
 * @param resource the name of the resource that was examined
 * @param mode how it can take part, given what was found
 * @param took how long the examination took
 */
public record Diagnosis(String resource, Facts facts, CommitMode mode, List<Finding> trials, Duration took) {

    public Diagnosis {
        trials = List.copyOf(trials);
    }

    /** All findings: first those about its settings, then those of the trials. */
    public List<Finding> findings() {
        List<Finding> all = new ArrayList<>(facts.findings());
        all.addAll(trials);
        return all;
    }

    /** Whether it can take part in transactions with other databases as it is, with nothing to fix. */
    public boolean fit() {
        return facts.answered() && with(Verdict.PROBLEM).isEmpty();
    }

    /** The findings with this verdict. */
    public List<Finding> with(Verdict verdict) {
        return findings().stream().filter(one -> one.verdict() == verdict).toList();
    }

    /** The problems in one line; empty if there are none. */
    public String problems() {
        return with(Verdict.PROBLEM).stream().map(Finding::sentence).collect(Collectors.joining("; "));
    }
}

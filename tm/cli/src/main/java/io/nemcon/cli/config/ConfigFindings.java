package io.nemcon.cli.config;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects what a check finds. */
final class ConfigFindings {

    /** How much a finding matters. Named as in the output. */
    enum Weight {
        /** The process would not start, or others could not reach it. */
        fault,
        /** It works now, and may not do so for ever, or not as intended. */
        warning,
        /** Something to know, such as what was not checked and why. */
        note
    }

    /** @param words a sentence that says what to do */
    public record Finding(Weight weight, String words) {}

    private final List<Finding> all = new ArrayList<>();

    void fault(String message) {
        all.add(new Finding(Weight.fault, message));
    }

    void warning(String message) {
        all.add(new Finding(Weight.warning, message));
    }

    void note(String message) {
        all.add(new Finding(Weight.note, message));
    }

    /** Adds a fault unless the words are empty. */
    void faultIfAny(String message) {
        if (!message.isEmpty()) {
            fault(message);
        }
    }

    /** Adds a warning unless the words are empty. */
    void warningIfAny(String message) {
        if (!message.isEmpty()) {
            warning(message);
        }
    }

    /** Returns the faults first, then warnings, then notes. */
    List<Finding> all() {
        return all.stream().sorted(Comparator.comparing(Finding::weight)).toList();
    }

    long count(Weight weight) {
        return all.stream().filter(one -> one.weight() == weight).count();
    }
}

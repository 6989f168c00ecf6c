package io.nemcon.spring.boot.failure;

import io.nemcon.node.GroupException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains at startup what to do about a group, or an embedded ledger, that could not be opened. */
final class GroupFailureAnalyzer extends AbstractFailureAnalyzer<GroupException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, GroupException failure) {
        return new FailureAnalysis(
                "Nemcon could not start: " + failure.getMessage(),
                "With a group: check nemcon.group (host:port of its nodes, comma-separated), and that these nodes are"
                        + " running. Without a group: only one process at a time can use the ledger in nemcon.folder;"
                        + " give each application on this machine a folder of its own.",
                failure);
    }
}

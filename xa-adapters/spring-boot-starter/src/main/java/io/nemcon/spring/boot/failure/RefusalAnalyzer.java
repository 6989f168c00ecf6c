package io.nemcon.spring.boot.failure;

import io.nemcon.node.GroupException;
import io.nemcon.spring.failure.UnsafeBeanException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains at startup what to do about a bean that would lose work, or a database or group that could not be opened. */
public final class RefusalAnalyzer extends AbstractFailureAnalyzer<Throwable> {

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable failure, Throwable same) {
        if (findCause(failure, UnsafeBeanException.class) instanceof UnsafeBeanException refused) {
            return new FailureAnalysis(refused.problem(), refused.remedy(), refused);
        }
        if (findCause(failure, DatabaseRefusedException.class) instanceof DatabaseRefusedException refused) {
            return new FailureAnalysis(
                    String.valueOf(refused.getMessage()),
                    "If the message above names a remedy, apply it; the mode of this database is the property "
                            + refused.prefix() + ".mode. Otherwise check the properties " + refused.prefix()
                            + ".url, .username and .password, and run 'nemcon doctor --url ...' to test the database.",
                    refused);
        }
        if (findCause(failure, GroupException.class) instanceof GroupException unopened) {
            return new FailureAnalysis(
                    "Nemcon could not start: " + unopened.getMessage(),
                    "With a group: check nemcon.group (host:port of its nodes, comma-separated), and that these nodes are"
                            + " running. Without a group: only one process at a time can use the ledger in nemcon.folder;"
                            + " give each application on this machine a folder of its own.",
                    unopened);
        }
        return null;
    }
}

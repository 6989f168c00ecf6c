package io.nemcon.spring.boot.failure;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains at startup what to do about a database that could not be opened. */
final class DatabaseRefusedAnalyzer extends AbstractFailureAnalyzer<DatabaseRefusedException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, DatabaseRefusedException refused) {
        return new FailureAnalysis(
                String.valueOf(refused.getMessage()),
                "If the message above names a remedy, apply it; the mode of this database is the property "
                        + refused.prefix() + ".mode. Otherwise check the properties " + refused.prefix()
                        + ".url, .username and .password, and run 'nemcon doctor --url ...' to test the database.",
                refused);
    }
}

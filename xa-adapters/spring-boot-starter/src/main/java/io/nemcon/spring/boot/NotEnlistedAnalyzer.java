package io.nemcon.spring.boot;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Names at startup the bean that can't take part in transactions, and the remedy. */
final class NotEnlistedAnalyzer extends AbstractFailureAnalyzer<NotEnlistedException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, NotEnlistedException refused) {
        return new FailureAnalysis(refused.problem(), refused.remedy(), refused);
    }
}

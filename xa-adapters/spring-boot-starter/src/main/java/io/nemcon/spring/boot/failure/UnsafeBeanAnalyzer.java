package io.nemcon.spring.boot.failure;

import io.nemcon.spring.failure.UnsafeBeanException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Names at startup the bean that would lose work, and the remedy. */
public final class UnsafeBeanAnalyzer extends AbstractFailureAnalyzer<UnsafeBeanException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, UnsafeBeanException refused) {
        return new FailureAnalysis(refused.problem(), refused.remedy(), refused);
    }
}

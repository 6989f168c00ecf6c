package io.nemcon.spring.boot.services;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains at startup which bean would lose work in transactions over several services, and what to do. */
final class ServiceSetUpAnalyzer extends AbstractFailureAnalyzer<ServiceSetUpException> {

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, ServiceSetUpException refused) {
        return new FailureAnalysis(refused.problem(), refused.remedy(), refused);
    }
}

package io.nemcon.spring.boot.failure;

import io.nemcon.client.risk.Risk;
import io.nemcon.client.risk.RiskRefusedException;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Explains at startup which risk has stopped the application, and how to remove or accept it. */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class RiskRefusedAnalyzer extends AbstractFailureAnalyzer<RiskRefusedException> {
    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, RiskRefusedException refused) {
        Risk risk = refused.risk();
        return new FailureAnalysis(
                "Nemcon has refused the risk " + risk.key() + ": " + risk.detail(),
                risk.kind().remedy().replaceFirst("\\.$", "") + "; to start as it is, add '" + risk.key()
                        + "' to nemcon.accepted-risks.",
                refused);
    }
}

package io.nemcon.spring.boot;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import io.nemcon.spring.boot.datasource.PrimaryDatabase;
import io.nemcon.spring.failure.UnsafeBeanException;
import java.util.Objects;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Reports the risks that the properties show. It is created after the client, and before any database is opened. */
final class ConfigurationRisks {
    private static final String TEST_SUPPORT = "org.springframework.test.context.TestContext";

    ConfigurationRisks(
            Nemcon nemcon,
            NemconProperties properties,
            Environment environment,
            ConfigurableListableBeanFactory beans) {
        if (environment.containsProperty("nemcon.risks")
                && properties.risks() == RiskPolicy.REFUSE
                && nemcon.risks().policy() != RiskPolicy.REFUSE) {
            throw new UnsafeBeanException(
                    "nemcon.risks is refuse, but the application's own Nemcon bean only warns of risks.",
                    "Open that bean with NemconConfig.risks(RiskPolicy.REFUSE), or remove it.");
        }
        RiskRegistry risks = RiskRegistry.of(nemcon.risks());
        UnknownProperties.report(
                environment,
                Objects.requireNonNullElse(
                        beans.getBeanClassLoader(), getClass().getClassLoader()),
                risks);
        beans.getBeanProvider(PrimaryDatabase.Guess.class)
                .ifAvailable(guess -> risks.report(RiskKind.AMBIGUOUS_PRIMARY_DATABASE, "", guess.detail()));
        boolean inMemory = nemcon.agentPort().isEmbedded()
                && nemcon.agentPort().ledgerFolder().isEmpty();
        if (inMemory && !ClassUtils.isPresent(TEST_SUPPORT, beans.getBeanClassLoader())) {
            risks.report(RiskKind.IN_MEMORY_LEDGER, "", "the ledger is in memory, and this is not a test");
        }
        risks.requireNoneRefused();
    }
}

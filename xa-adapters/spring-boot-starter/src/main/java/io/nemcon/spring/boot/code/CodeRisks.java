package io.nemcon.spring.boot.code;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Reports the connections and HTTP clients that the application's classes create themselves, and the exceptions that
 * they swallow in transactions, once all singletons exist. The start then ends if one is refused.
 */
public final class CodeRisks implements SmartInitializingSingleton {
    /** A bean that each context of a {@code SpringApplication} has. */
    private static final String ARGUMENTS = "springApplicationArguments";

    private final RiskRegistry risks;
    private final ApplicationPackages application;
    private final ConfigurableListableBeanFactory beans;
    private final Predicate<DataSource> isKnown;

    /** @param isKnown tells whether Nemcon has seen a data source as a bean, or behind one */
    public CodeRisks(
            Nemcon nemcon,
            ApplicationPackages application,
            ConfigurableListableBeanFactory beans,
            Predicate<DataSource> isKnown) {
        this.risks = RiskRegistry.of(nemcon.risks());
        this.application = application;
        this.beans = beans;
        this.isKnown = isKnown;
    }

    @Override
    public void afterSingletonsInstantiated() {
        if (!application.areKnown()) {
            if (beans.containsSingleton(ARGUMENTS)) {
                notChecked("", "no class in a named package has @SpringBootApplication or @AutoConfigurationPackage");
            }
            return;
        }
        try {
            new HeldConnections(beans, application, isKnown).find(reporting(RiskKind.UNMANAGED_CONNECTION));
            ApplicationCode code = new ApplicationCode(application, beans, this::notChecked);
            new OwnConnections(code).find(reporting(RiskKind.UNMANAGED_CONNECTION));
            new OwnHttpClients(code).find(reporting(RiskKind.UNDECLARED_SERVICE));
            new SwallowedExceptions(code).find(reporting(RiskKind.SWALLOWED_EXCEPTION), this::handlersNotChecked);
        } catch (RuntimeException | LinkageError failed) { // A check that cannot run must not stop the start.
            notChecked("", failed.toString());
        }
    }

    private BiConsumer<String, String> reporting(RiskKind kind) {
        return (subject, detail) -> risks.report(kind, subject, detail);
    }

    private void notChecked(String subject, String reason) {
        risks.notChecked(
                RiskKind.UNMANAGED_CONNECTION,
                subject,
                "The application's classes were not searched for connections and HTTP clients of their own,"
                        + " or for swallowed exceptions: " + reason);
    }

    private void handlersNotChecked(String method, String reason) {
        risks.notChecked(
                RiskKind.SWALLOWED_EXCEPTION, method, "The catch blocks of " + method + " were not checked: " + reason);
    }
}

package io.nemcon.spring.boot.code;

import io.nemcon.client.Nemcon;
import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import java.util.List;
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

    private static final List<RiskKind> IN_CLASS_FILES =
            List.of(RiskKind.UNMANAGED_CONNECTION, RiskKind.UNDECLARED_SERVICE, RiskKind.SWALLOWED_EXCEPTION);

    /** The checks at run time that have to tell the application's methods from those of libraries. */
    private static final List<RiskKind> ON_THE_STACK = List.of(RiskKind.INDEPENDENT_WRITE, RiskKind.PARTIAL_COMMIT);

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
                String reason = "no class in a named package has @SpringBootApplication or @AutoConfigurationPackage";
                notChecked(IN_CLASS_FILES, "", reason);
                notChecked(ON_THE_STACK, "", reason);
            }
            return;
        }
        attempt(List.of(RiskKind.UNMANAGED_CONNECTION), () -> new HeldConnections(beans, application, isKnown)
                .find(reporting(RiskKind.UNMANAGED_CONNECTION)));
        attempt(IN_CLASS_FILES, this::readClassFiles);
    }

    private void readClassFiles() {
        ApplicationCode code =
                new ApplicationCode(application, beans, (name, reason) -> notChecked(IN_CLASS_FILES, name, reason));
        attempt(List.of(RiskKind.UNMANAGED_CONNECTION), () -> new OwnConnections(code)
                .find(reporting(RiskKind.UNMANAGED_CONNECTION)));
        attempt(List.of(RiskKind.UNDECLARED_SERVICE), () -> new OwnHttpClients(code)
                .find(reporting(RiskKind.UNDECLARED_SERVICE)));
        attempt(List.of(RiskKind.SWALLOWED_EXCEPTION), () -> new SwallowedExceptions(code)
                .find(reporting(RiskKind.SWALLOWED_EXCEPTION), this::handlersNotChecked));
    }

    /** A check that cannot run stops neither the start nor the other checks. */
    private void attempt(List<RiskKind> kinds, Runnable check) {
        try {
            check.run();
        } catch (RuntimeException | LinkageError failed) {
            notChecked(kinds, "", failed.toString());
        }
    }

    private BiConsumer<String, String> reporting(RiskKind kind) {
        return (subject, detail) -> risks.report(kind, subject, detail);
    }

    private void notChecked(List<RiskKind> kinds, String subject, String reason) {
        kinds.forEach(
                kind -> risks.notChecked(kind, subject, "The application's classes were not searched: " + reason));
    }

    private void handlersNotChecked(String method, String reason) {
        risks.notChecked(
                RiskKind.SWALLOWED_EXCEPTION, method, "The catch blocks of " + method + " were not checked: " + reason);
    }
}

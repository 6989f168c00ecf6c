package io.nemcon.boot.queue;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/** Hides ActiveMQ Classic from the applications that do not name its URL. Spring Boot would prefer it to Artemis. */
class ClassicOnRequest implements AutoConfigurationImportFilter, EnvironmentAware {

    private boolean requested;

    @Override
    public void setEnvironment(Environment environment) {
        requested = environment.containsProperty("spring.activemq.broker-url");
    }

    @Override
    public boolean[] match(String[] configurations, AutoConfigurationMetadata metadata) {
        boolean[] matches = new boolean[configurations.length];
        for (int i = 0; i < matches.length; i++) {
            matches[i] =
                    requested || configurations[i] == null || !configurations[i].endsWith(".ActiveMQAutoConfiguration");
        }
        return matches;
    }
}

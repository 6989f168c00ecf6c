package io.nemcon.spring.boot.kafka;

import io.nemcon.agent.outbox.OutboxTarget;
import io.nemcon.client.Nemcon;
import io.nemcon.kafka.KafkaTarget;
import io.nemcon.spring.boot.NemconAutoConfiguration;
import io.nemcon.spring.boot.datasource.PropertyNames;
import io.nemcon.spring.boot.outbox.OutboxAutoConfiguration;
import io.nemcon.spring.failure.UnsafeBeanException;
import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Makes an application's Kafka listeners and templates take part in its transactions. */
@AutoConfiguration(after = NemconAutoConfiguration.class, before = OutboxAutoConfiguration.class)
@ConditionalOnProperty(name = ExactlyOnceAutoConfiguration.PROPERTY, havingValue = "true")
@ConditionalOnBean(Nemcon.class)
public class ExactlyOnceAutoConfiguration {

    static final String PROPERTY = "nemcon.kafka.exactly-once";

    private static final String NEMCON_KAFKA = "io.nemcon.kafka.KafkaOffsets";
    private static final String SPRING_KAFKA = "org.springframework.kafka.core.KafkaTemplate";

    @Bean
    static BeanFactoryPostProcessor nemconKafkaRequirements() {
        return beans -> {
            if (!ClassUtils.isPresent(NEMCON_KAFKA, beans.getBeanClassLoader())
                    || !ClassUtils.isPresent(SPRING_KAFKA, beans.getBeanClassLoader())) {
                throw new UnsafeBeanException(
                        PROPERTY + " is set, but its libraries are missing.",
                        "Add io.nemcon:nemcon-kafka and Spring Kafka to the application's dependencies.");
            }
            List<String> targets = List.of(beans.getBeanNamesForType(OutboxTarget.class, true, false));
            if (targets.size() > 1) {
                throw new UnsafeBeanException(
                        "With " + PROPERTY
                                + ", all messages of the outbox go to Kafka, but the application has a further"
                                + " target among " + targets + ".",
                        "Remove that bean, and let a Kafka listener do its work.");
            }
        };
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = {NEMCON_KAFKA, SPRING_KAFKA})
    @ConditionalOnProperty(name = PROPERTY, havingValue = "true")
    @ConditionalOnBean(Nemcon.class)
    static class Beans {

        @Bean
        static KafkaProducers nemconKafkaProducers(ListableBeanFactory beans) {
            return new KafkaProducers(beans);
        }

        @Bean
        static BeanFactoryPostProcessor nemconKafkaListeners() {
            return KafkaListeners::replaceRegistryIn;
        }

        @Bean
        @Lazy(false)
        KafkaDatabase nemconKafkaDatabase(Nemcon nemcon, ListableBeanFactory beans, Environment environment) {
            return new KafkaDatabase(nemcon, beans, environment.getProperty("nemcon.kafka.database"));
        }

        @Bean
        OutboxTarget nemconKafkaTarget(KafkaProducers producers, Environment environment) {
            Map<String, Object> settings = producers.settingsForDelivery();
            settings.putAll(PropertyNames.settings(environment, "nemcon.outbox.settings"));
            return KafkaTarget.exactlyOnce(settings);
        }
    }
}

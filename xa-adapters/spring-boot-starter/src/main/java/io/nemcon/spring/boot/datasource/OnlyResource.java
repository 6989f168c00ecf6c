package io.nemcon.spring.boot.datasource;

import io.nemcon.agent.ParticipantAgent;
import io.nemcon.client.Nemcon;
import io.nemcon.spring.boot.resource.ResourceNames;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.util.ClassUtils;

/**
 * Tells by the definitions of the beans whether the application has one database, and nothing to coordinate it with. A
 * resource that appears later is still safe, because the database can be the last resource beside it.
 */
public record OnlyResource(ConfigurableListableBeanFactory beans, Environment environment, ResourceNames names) {

    private static final List<String> BROKERS =
            List.of("jakarta.jms.ConnectionFactory", "jakarta.jms.XAConnectionFactory");

    boolean is(String resource) {
        Binder properties = Binder.get(environment);
        Nemcon nemcon = beans.getBean(Nemcon.class);
        if (!ParticipantAgent.of(nemcon).hasEmbeddedLedger()
                || !nemcon.enlister().databasesDecide()
                || !PropertyNames.below(environment, "nemcon.services").isEmpty()
                || BROKERS.stream().anyMatch(this::hasBeanOf)) {
            return false;
        }
        List<String> wrappers = List.of(beans.getBeanNamesForType(DelegatingDataSource.class, true, false));
        List<String> all = Stream.of(beans.getBeanNamesForType(DataSource.class, true, false))
                .filter(bean -> properties
                        .bind(NamedDatabases.prefixOf(bean) + ".enlist", Boolean.class)
                        .orElse(true))
                .toList();
        return all.stream().filter(bean -> !wrappers.contains(bean)).count() <= 1
                && wrappers.size() <= 1
                && all.stream().anyMatch(bean -> resource.equals(bean) || resource.equals(names.ofDataSource(bean)));
    }

    private boolean hasBeanOf(String type) {
        ClassLoader loader = beans.getBeanClassLoader();
        return ClassUtils.isPresent(type, loader)
                && beans.getBeanNamesForType(ClassUtils.resolveClassName(type, loader), true, false).length > 0;
    }
}

package io.nemcon.spring.boot.datasource;

import java.sql.Driver;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanClassLoaderAware;
import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Lets an application without a database start. The starter brings Spring JDBC and a pool, so Spring Boot would demand
 * a URL; that is skipped if the application has neither a JDBC driver nor properties of a data source.
 */
final class WithoutJdbcDriver implements AutoConfigurationImportFilter, EnvironmentAware, BeanClassLoaderAware {

    private boolean configured;
    private @Nullable ClassLoader loader;

    @Override
    public void setEnvironment(Environment environment) {
        configured = !PropertyNames.below(environment, OnlyDatabase.PREFIX).isEmpty();
    }

    @Override
    public void setBeanClassLoader(ClassLoader classLoader) {
        loader = classLoader;
    }

    @Override
    public boolean[] match(String[] configurations, AutoConfigurationMetadata metadata) {
        boolean[] imported = new boolean[configurations.length];
        for (int i = 0; i < imported.length; i++) {
            boolean createsPool = BootTypes.DATA_SOURCE_3.equals(configurations[i])
                    || BootTypes.DATA_SOURCE_4.equals(configurations[i]);
            imported[i] = !createsPool || configured || hasDriver();
        }
        return imported;
    }

    private boolean hasDriver() {
        return ServiceLoader.load(Driver.class, loader).stream().findAny().isPresent();
    }
}

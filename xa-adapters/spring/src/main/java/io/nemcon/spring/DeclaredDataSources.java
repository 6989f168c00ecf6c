package io.nemcon.spring;

import io.nemcon.spring.failure.UnsafeBeanException;
import io.nemcon.spring.jpa.Enlistments;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.setup.NemconSettings;
import java.sql.SQLException;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Refuses the data sources that are not Nemcon's, because each of their statements would commit by itself. */
record DeclaredDataSources(ListableBeanFactory beans, NemconSettings settings)
        implements Enlistments, SmartInitializingSingleton {

    @Override
    public void afterSingletonsInstantiated() {
        beans.getBeansOfType(DataSource.class).forEach((name, source) -> enlist(source, name));
    }

    @Override
    public DataSource enlist(DataSource source, String name) {
        if (!isExcluded(name) && !isSafe(source)) {
            throw new UnsafeBeanException(
                    "The data source '" + name
                            + "' takes no part in transactions, so no rollback would reach its changes.",
                    "Replace it with " + prefixOf(name)
                            + ".url and the other properties of a data source. If its statements"
                            + " are meant to commit by themselves, set " + prefixOf(name) + ".enlist=false.");
        }
        return source;
    }

    private boolean isSafe(DataSource source) {
        if (source instanceof AbstractRoutingDataSource router) {
            return Stream.concat(
                            router.getResolvedDataSources().values().stream(),
                            Stream.ofNullable(router.getResolvedDefaultDataSource()))
                    .allMatch(this::isSafe);
        }
        try {
            return source.isWrapperFor(NemconDataSource.class) || isExcluded(source);
        } catch (SQLException doesNotTell) {
            return isExcluded(source);
        }
    }

    @Override
    public void release(DataSource source) {}

    @Override
    @SuppressWarnings("ReferenceEquality") // It is that very bean.
    public boolean isExcluded(DataSource source) {
        return Stream.of(beans.getBeanNamesForType(DataSource.class))
                .anyMatch(name -> isExcluded(name) && beans.getBean(name) == source);
    }

    @Override
    public boolean isExcluded(String name) {
        return !settings.isEnlisted(name);
    }

    @Override
    public String prefixOf(String name) {
        return "nemcon.datasource." + name;
    }
}

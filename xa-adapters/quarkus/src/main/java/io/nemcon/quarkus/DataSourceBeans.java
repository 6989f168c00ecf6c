package io.nemcon.quarkus;

import io.agroal.api.AgroalDataSource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.Parameters;
import jakarta.enterprise.inject.build.compatible.spi.Synthesis;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticBeanBuilder;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticBeanCreator;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticComponents;
import jakarta.enterprise.inject.literal.NamedLiteral;
import javax.sql.DataSource;
import org.eclipse.microprofile.config.ConfigProvider;

/** Declares a bean that takes the place of each data source, when the application is built. */
public final class DataSourceBeans implements BuildCompatibleExtension {

    private static final String NAME = "name";

    @Synthesis
    public void declare(SyntheticComponents components) {
        for (String name : DataSourceNames.enlistedIn(ConfigProvider.getConfig())) {
            SyntheticBeanBuilder<AgroalDataSource> bean = components
                    .addBean(AgroalDataSource.class)
                    .type(AgroalDataSource.class)
                    .type(DataSource.class)
                    .scope(ApplicationScoped.class)
                    .alternative(true)
                    .priority(0)
                    .withParam(NAME, name)
                    .createWith(Creator.class);
            if (!name.equals(DataSourceNames.DEFAULT)) {
                bean.qualifier(new io.quarkus.agroal.DataSource.DataSourceLiteral(name))
                        .qualifier(NamedLiteral.of(name));
            }
        }
    }

    /** Is called by the container. */
    public static final class Creator implements SyntheticBeanCreator<AgroalDataSource> {

        @Override
        public AgroalDataSource create(Instance<Object> beans, Parameters parameters) {
            return beans.select(EnlistedPools.class).get().enlist(parameters.get(NAME, String.class));
        }
    }
}

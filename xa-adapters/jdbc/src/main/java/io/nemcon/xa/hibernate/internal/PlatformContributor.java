package io.nemcon.xa.hibernate.internal;

import io.nemcon.client.Nemcon;
import io.nemcon.xa.NemconDataSource;
import io.nemcon.xa.hibernate.NemconJtaPlatform;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.service.spi.ServiceContributor;
import org.jspecify.annotations.Nullable;

/**
 * Gives a JTA persistence unit the platform of the client that its data source belongs to, unless the unit names another
 * one. Hibernate's service loader finds this class.
 */
public final class PlatformContributor implements ServiceContributor {

    private static final String PLATFORM = "hibernate.transaction.jta.platform";
    private static final String COORDINATOR = "hibernate.transaction.coordinator_class";
    private static final List<String> DATA_SOURCES = List.of(
            "hibernate.connection.datasource",
            "jakarta.persistence.jtaDataSource",
            "jakarta.persistence.nonJtaDataSource");

    @Override
    public void contribute(StandardServiceRegistryBuilder registry) {
        Map<String, Object> settings = registry.getSettings();
        Object platform = settings.get(PLATFORM);
        boolean isNamed = NemconJtaPlatform.class.equals(platform)
                || NemconJtaPlatform.class.getName().equals(platform);
        // The value is "jta" or "jdbc", or the class for one of these.
        boolean usesJta = String.valueOf(settings.get(COORDINATOR))
                .toLowerCase(Locale.ROOT)
                .contains("jta");
        if (!isNamed && !(platform == null ? usesJta : platform instanceof NemconJtaPlatform && !usesJta)) {
            return;
        }
        Nemcon client = clientOf(DATA_SOURCES.stream()
                .map(settings::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null));
        if (client == null) {
            if (isNamed) {
                throw new IllegalStateException(
                        PLATFORM + " names Nemcon's platform, but the persistence unit's data source"
                                + " is no NemconDataSource. Give the unit one, or set that property to an instance of the platform");
            }
        } else if (usesJta) {
            registry.applySetting(PLATFORM, new NemconJtaPlatform(client));
        } else {
            throw new IllegalStateException(
                    "The persistence unit has Nemcon's JTA platform, but does not use JTA, so its"
                            + " changes would never be written in Nemcon's transactions. Give it a jta-data-source and the"
                            + " transaction type JTA, or use Spring's @EnableNemcon. If it only has transactions of its own, remove "
                            + PLATFORM);
        }
    }

    @SuppressWarnings("BanJNDI") // The name is from the unit's configuration, and Hibernate looks it up too.
    private static @Nullable Nemcon clientOf(@Nullable Object setting) {
        try {
            Object found = setting instanceof String name ? InitialContext.doLookup(name) : setting;
            return found instanceof DataSource source && source.isWrapperFor(NemconDataSource.class)
                    ? source.unwrap(NemconDataSource.class).client().orElse(null)
                    : null;
        } catch (NamingException | SQLException | RuntimeException notNemcons) {
            return null; // Hibernate reports a data source that it cannot use.
        }
    }
}

package io.nemcon.spring.boot.datasource;

import com.zaxxer.hikari.HikariDataSource;
import io.nemcon.xa.NemconDataSource;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.HikariDataSourcePoolMetadata;

/** Shows Spring Boot's metrics the pool behind an enlisted bean. They read a private field, which a proxy lacks. */
public final class EnlistedPoolMetadata implements DataSourcePoolMetadataProvider {

    @Override
    public @Nullable DataSourcePoolMetadata getDataSourcePoolMetadata(DataSource source) {
        NemconDataSource database = source instanceof HikariDataSource ? DataSourceEnlister.databaseOf(source) : null;
        try {
            return database == null ? null : new HikariDataSourcePoolMetadata(database.unwrap(HikariDataSource.class));
        } catch (SQLException otherPool) {
            return null;
        }
    }
}

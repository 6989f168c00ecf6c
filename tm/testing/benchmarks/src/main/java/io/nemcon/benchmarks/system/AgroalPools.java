package io.nemcon.benchmarks.system;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.agroal.api.security.NamePrincipal;
import io.agroal.api.security.SimplePassword;
import io.agroal.api.transaction.TransactionIntegration;
import java.sql.SQLException;

/** Opens Narayana's connection pools. Each has a connection for every thread. */
final class AgroalPools {

    private AgroalPools() {}

    /** @param provider the class of an XA data source, or of a driver for local transactions */
    static AgroalDataSource forAccounts(
            String url, Bank bank, Class<?> provider, int threads, TransactionIntegration integration)
            throws SQLException {
        AgroalDataSourceConfigurationSupplier settings = settings(url, threads);
        settings.connectionPoolConfiguration()
                .transactionIntegration(integration)
                .connectionFactoryConfiguration()
                .connectionProviderClass(provider)
                .principal(new NamePrincipal(bank.user()))
                .credential(new SimplePassword(bank.password()));
        return AgroalDataSource.from(settings);
    }

    /** The JDBC store commits its own local transactions. */
    static AgroalDataSource forLog(String url, int threads) throws SQLException {
        AgroalDataSourceConfigurationSupplier settings = settings(url, threads + 1); // Recovery needs one too.
        settings.connectionPoolConfiguration().connectionFactoryConfiguration().autoCommit(false);
        return AgroalDataSource.from(settings);
    }

    private static AgroalDataSourceConfigurationSupplier settings(String url, int size) {
        AgroalDataSourceConfigurationSupplier settings = new AgroalDataSourceConfigurationSupplier();
        settings.connectionPoolConfiguration()
                .initialSize(size)
                .minSize(size)
                .maxSize(size)
                .connectionFactoryConfiguration()
                .jdbcUrl(url);
        return settings;
    }
}

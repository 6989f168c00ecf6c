package io.nemcon.spring.routing;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.PropertyAccessor;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Makes Spring's {@link LazyConnectionDataSourceProxy} choose as it does without Nemcon. It uses its read-only data
 * source if the transaction manager has set its connection to read-only, which no JTA transaction manager does.
 */
public final class LazyProxies {

    private static final Logger LOG = LoggerFactory.getLogger(LazyProxies.class);

    /** There is no getter for it. */
    private static final String READ_ONLY_FIELD = "readOnlyDataSource";

    private final AtomicBoolean warned = new AtomicBoolean();

    /** Adapts a proxy whose target takes part in transactions. */
    public static void adapt(LazyConnectionDataSourceProxy proxy) {
        DataSource target = proxy.getTargetDataSource();
        RoutedDataSource.beneath(target).ifPresent(RoutedDataSource::isBehindLazyProxy);
        DataSource readOnly = readOnlySourceOf(proxy);
        if (target != null && readOnly != null) {
            proxy.setTargetDataSource(new ByReadOnlyMode(target, readOnly));
        }
    }

    private static @Nullable DataSource readOnlySourceOf(LazyConnectionDataSourceProxy proxy) {
        PropertyAccessor fields = PropertyAccessorFactory.forDirectFieldAccess(proxy);
        return fields.isReadableProperty(READ_ONLY_FIELD)
                ? (DataSource) fields.getPropertyValue(READ_ONLY_FIELD)
                : null;
    }

    /**
     * Warns once if the calling thread's read-only transaction has used a proxy that is no bean, and so not adapted.
     */
    public void warnOfUnusedReadOnlySource() {
        for (Object resource :
                TransactionSynchronizationManager.getResourceMap().keySet()) {
            if (resource instanceof LazyConnectionDataSourceProxy proxy
                    && !(proxy.getTargetDataSource() instanceof ByReadOnlyMode)
                    && !warned.get()
                    && readOnlySourceOf(proxy) != null
                    && !warned.getAndSet(true)) {
                LOG.warn("A read-only transaction has read from the main database, and not from the readOnlyDataSource"
                        + " of its LazyConnectionDataSourceProxy. Declare that proxy as a bean.");
            }
        }
    }

    private static final class ByReadOnlyMode extends DelegatingDataSource {
        private final DataSource readOnly;

        ByReadOnlyMode(DataSource target, DataSource readOnly) {
            super(target);
            this.readOnly = readOnly;
        }

        @Override
        public Connection getConnection() throws SQLException {
            return TransactionSynchronizationManager.isActualTransactionActive()
                            && TransactionSynchronizationManager.isCurrentTransactionReadOnly()
                    ? readOnly.getConnection()
                    : super.getConnection();
        }
    }
}

package io.nemcon.benchmarks.system;

import com.arjuna.ats.arjuna.recovery.RecoveryManager;
import com.arjuna.ats.arjuna.recovery.RecoveryModule;
import com.arjuna.ats.jta.common.JTAEnvironmentBean;
import com.arjuna.ats.jta.common.jtaPropertyManager;
import io.nemcon.fixtures.database.PlainSql;
import java.sql.SQLException;
import java.util.Hashtable;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.naming.Context;
import javax.naming.InitialContext;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.spi.InitialContextFactory;
import javax.sql.DataSource;
import org.jboss.tm.LastResource;

/**
 * Sets up Narayana's commit markable resource: a database that takes part with a local transaction, into which Narayana
 * inserts a marker. The table is the one in Narayana's documentation. The clean-up is the default one, in which the
 * recovery manager deletes the markers in batches.
 *
 * <p>The recovery manager finds the database through JNDI, which creates an instance of this class.
 */
public final class NarayanaMarkers implements InitialContextFactory {

    static final String JNDI_NAME = "first";

    private static final Map<String, DataSource> BOUND = new ConcurrentHashMap<>();

    /** Call it before the transaction manager is created, which reads these settings only once. */
    static void enable() {
        System.setProperty(Context.INITIAL_CONTEXT_FACTORY, NarayanaMarkers.class.getName());
        JTAEnvironmentBean settings = jtaPropertyManager.getJTAEnvironmentBean();
        settings.setLastResourceOptimisationInterfaceClassName(LastResource.class.getName()); // Agroal implements it.
        settings.setCommitMarkableResourceJNDINames(List.of(JNDI_NAME));
    }

    static void keepIn(DataSource database) throws SQLException {
        PlainSql.execute(
                database,
                "CREATE TABLE IF NOT EXISTS xids (xid bytea, transactionManagerID varchar(64), actionuid bytea)",
                "CREATE UNIQUE INDEX IF NOT EXISTS index_xid ON xids (xid)");
        BOUND.put(JNDI_NAME, database);
    }

    /** Does the work of a periodic recovery scan, without the pause between its passes. */
    static void delete() {
        List<RecoveryModule> modules = RecoveryManager.manager().getModules();
        modules.forEach(RecoveryModule::periodicWorkFirstPass);
        modules.forEach(RecoveryModule::periodicWorkSecondPass);
    }

    @Override
    public Context getInitialContext(Hashtable<?, ?> environment) throws NamingException {
        return new InitialContext(true) {
            @Override
            public Object lookup(String name) throws NamingException {
                DataSource database = BOUND.get(name);
                if (database == null) {
                    throw new NameNotFoundException(name);
                }
                return database;
            }
        };
    }
}

package io.nemcon.client.jta;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.internal.WriteChecks;
import io.nemcon.client.risk.RiskKind;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Finds writes of a thread whose transaction belongs to an application server or to Narayana. Both are looked for once,
 * at the first write. Thread-safe.
 */
final class ForeignTransactions implements WriteChecks.OutsideTransaction {

    private static final String REGISTRY = "java:comp/TransactionSynchronizationRegistry";
    private static final String PROVIDER_URL = "java.naming.provider.url";

    /** Unlike Narayana's transaction manager, this class starts nothing when it is loaded. */
    private static final String NARAYANA_THREADS = "com.arjuna.ats.internal.arjuna.thread.ThreadActionData";

    /** Narayana's ActionStatus.RUNNING and ABORT_ONLY. */
    private static final List<Integer> NARAYANA_OPEN = List.of(0, 3);

    private interface Probe {
        boolean hasTransaction() throws ReflectiveOperationException;
    }

    private record Manager(String name, Probe probe) {}

    private final RiskRegistry risks;

    /** Null before the first write. */
    private volatile @Nullable List<Manager> managers;

    ForeignTransactions(RiskRegistry risks) {
        this.risks = risks;
    }

    @Override
    public void beforeWrite(String resource) throws SQLException {
        List<Manager> known = managers;
        if (known == null) {
            known = find();
            managers = known;
        }
        for (Manager manager : known) {
            if (hasTransaction(manager, resource)) {
                risks.checkStatement(
                        RiskKind.FOREIGN_TRANSACTION,
                        resource,
                        "A thread writes to " + resource + " in a transaction of " + manager.name());
            }
        }
    }

    private boolean hasTransaction(Manager manager, String resource) {
        try {
            return manager.probe().hasTransaction();
        } catch (ReflectiveOperationException | RuntimeException | LinkageError failed) {
            risks.notChecked(RiskKind.FOREIGN_TRANSACTION, resource, manager.name() + " did not answer: " + failed);
            return false;
        }
    }

    private static List<Manager> find() {
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), ClassLoader.getSystemClassLoader());
        List<Manager> found = new ArrayList<>();
        if (lookUpRegistry(loader) instanceof TransactionSynchronizationRegistry registry
                && !registry.getClass().getPackageName().equals(ForeignTransactions.class.getPackageName())) {
            found.add(new Manager("the application server", () -> {
                int status = registry.getTransactionStatus();
                return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK;
            }));
        }
        Probe narayana = findNarayana(loader);
        if (narayana != null) {
            found.add(new Manager("Narayana", narayana));
        }
        return List.copyOf(found);
    }

    /** By reflection, because an application may run without the module java.naming. */
    private static @Nullable Object lookUpRegistry(ClassLoader loader) {
        try {
            return hasRemoteProvider(loader)
                    ? null
                    : Class.forName("javax.naming.InitialContext")
                            .getMethod("doLookup", String.class)
                            .invoke(null, REGISTRY);
        } catch (ReflectiveOperationException | IOException | LinkageError absent) {
            return null;
        }
    }

    /** A provider with a URL, such as LDAP, is no container, and a look-up would connect to it. */
    private static boolean hasRemoteProvider(ClassLoader loader) throws IOException {
        Properties settings = new Properties();
        try (InputStream file = loader.getResourceAsStream("jndi.properties")) {
            if (file != null) {
                settings.load(file);
            }
        }
        return System.getProperty(PROVIDER_URL, settings.getProperty(PROVIDER_URL)) != null;
    }

    private static @Nullable Probe findNarayana(ClassLoader loader) {
        try {
            Method current = Class.forName(NARAYANA_THREADS, false, loader).getMethod("currentAction");
            Method status = current.getReturnType().getMethod("status");
            return () -> {
                Object action = current.invoke(null);
                return action != null && NARAYANA_OPEN.contains((Integer) status.invoke(action));
            };
        } catch (ReflectiveOperationException | LinkageError absent) {
            return null;
        }
    }
}

package io.nemcon.client.jta;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.internal.WriteChecks;
import io.nemcon.client.risk.RiskKind;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds writes of a thread whose transaction belongs to an application server or to Narayana. Both are looked for at the
 * first write. An application server shows its registry only to the threads that it manages, so if there is a naming
 * service without one, each further thread looks once. Thread-safe.
 */
final class ForeignTransactions implements WriteChecks.OutsideTransaction {

    private static final String REGISTRY = "java:comp/TransactionSynchronizationRegistry";
    private static final String NO_NAMING_SERVICE = "javax.naming.NoInitialContextException";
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

    private final Map<String, Manager> managers = new ConcurrentHashMap<>();

    /** Whether another thread may find a registry. */
    private volatile boolean searching = true;

    @SuppressWarnings("ThreadLocalUsage") // Each client searches by itself.
    private final ThreadLocal<Boolean> hasSearched = ThreadLocal.withInitial(() -> false);

    ForeignTransactions(RiskRegistry risks) {
        this.risks = risks;
    }

    @Override
    public void beforeWrite(String resource) throws SQLException {
        if (searching && !hasSearched.get()) {
            hasSearched.set(true);
            search();
        }
        for (Manager manager : managers.values()) {
            if (hasTransaction(manager, resource)) {
                risks.checkStatement(
                        RiskKind.FOREIGN_TRANSACTION,
                        resource,
                        "A thread writes to " + resource + " in a transaction of " + manager.name()
                                + ", which this connection has not joined, so the write would survive its rollback");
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

    private void search() {
        ClassLoader loader = Objects.requireNonNullElse(
                Thread.currentThread().getContextClassLoader(), ClassLoader.getSystemClassLoader());
        Probe narayana = findNarayana(loader);
        if (narayana != null) {
            add(new Manager("Narayana", narayana));
        }
        try {
            if (!hasRemoteProvider(loader)) {
                addServer(lookUpRegistry());
            }
        } catch (InvocationTargetException notFound) {
            if (!notFound.getTargetException().getClass().getName().equals(NO_NAMING_SERVICE)) {
                return;
            }
        } catch (ReflectiveOperationException | IOException | LinkageError absent) {
            // There is no naming service.
        }
        searching = false;
    }

    private void addServer(@Nullable Object found) {
        if (found == null || found.getClass().getPackageName().equals(ForeignTransactions.class.getPackageName())) {
            return;
        }
        add(new Manager("the application server", () -> {
            int status = statusOf(found);
            return status == Status.STATUS_ACTIVE || status == Status.STATUS_MARKED_ROLLBACK;
        }));
    }

    /** The server's registry has another type if it uses javax.transaction, or its own copy of the API. */
    private static int statusOf(Object registry) throws ReflectiveOperationException {
        return registry instanceof TransactionSynchronizationRegistry known
                ? known.getTransactionStatus()
                : (Integer)
                        registry.getClass().getMethod("getTransactionStatus").invoke(registry);
    }

    private void add(Manager manager) {
        managers.putIfAbsent(manager.name(), manager);
    }

    /** By reflection, because an application may run without the module java.naming. */
    private static @Nullable Object lookUpRegistry() throws ReflectiveOperationException {
        return Class.forName("javax.naming.InitialContext")
                .getMethod("doLookup", String.class)
                .invoke(null, REGISTRY);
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

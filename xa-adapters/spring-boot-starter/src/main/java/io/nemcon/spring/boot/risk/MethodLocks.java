package io.nemcon.spring.boot.risk;

import io.nemcon.client.internal.RiskRegistry;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.spring.boot.risk.BeanLocks.Owned;
import io.nemcon.spring.boot.risk.HeldMonitors.Call;
import io.nemcon.spring.boot.risk.HeldMonitors.Holder;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Finds the locks inside the JVM that one call of a {@code @Transactional} method takes for its writes, and releases
 * before its commit. JPA writes only at the commit, so the locks are also looked at whenever the method calls another
 * transactional one, such as that of a repository. Used by the thread of that call.
 */
final class MethodLocks {
    private static final RiskKind RISK = RiskKind.LOCK_RELEASED_EARLY;

    private static final Pattern CHANGES_ENTITIES =
            Pattern.compile("org\\.springframework\\.data\\..*\\.(?:save|delete)\\w*");

    private final RiskRegistry risks;
    private final HeldMonitors monitors;
    private final BeanLocks bean;
    private final String method;
    private final Call call;
    private final Thread thread = Thread.currentThread();

    /** The bean's locks that the thread did not hold when the transaction began. */
    private final List<Owned> free;

    /** The explicit locks under which the transaction has written. */
    private final List<Owned> neededUntilCommit = new ArrayList<>(0);

    /** The monitor that is known to guard changes; null if there is none. */
    private @Nullable String monitorOfChanges;

    /** A lock under which entities may have been changed; null if there is none. */
    private @Nullable Owned lockOfReads;

    /** A method that may have held a monitor; null if there is none. */
    private @Nullable String uncertainHolder;

    /** A lock of the bean that cannot be looked at; null if there is none. */
    private final @Nullable String unseenLock;

    /** @param method the class and name of the method that is about to run */
    MethodLocks(RiskRegistry risks, HeldMonitors monitors, BeanLocks bean, String method) {
        this.risks = risks;
        this.monitors = monitors;
        this.bean = bean;
        this.method = method;
        this.call = new Call(bean.classes(), method.substring(method.lastIndexOf('.') + 1));
        this.free = bean.notHeld();
        this.unseenLock = bean.unseenLock(call.methodName());
        this.monitorOfChanges = bean.takesMonitor(call.methodName()) ? "the monitor of its bean" : null;
    }

    /** False if the transaction has moved to another thread, which must not use this object. */
    boolean isOfCallingThread() {
        return thread.equals(Thread.currentThread());
    }

    void onInnerMethod(String name) {
        Owned held = monitorOfChanges == null ? heldLock() : null;
        if (held == null) {
            return;
        }
        if (CHANGES_ENTITIES.matcher(name).matches()) {
            onChangeUnder(held);
        } else {
            lockOfReads = held;
        }
    }

    void beforeWrite() throws SQLException {
        Owned held = monitorOfChanges == null ? heldLock() : null;
        if (held != null) {
            onChangeUnder(held);
        }
        if (monitorOfChanges != null) {
            risks.checkStatement(RISK, method, describe(monitorOfChanges));
        } else if (lockOfReads != null && !lockOfReads.isHeld() && !HeldMonitors.isRunning(call)) {
            risks.notChecked(
                    RISK,
                    method,
                    "the method has used the database under " + lockOfReads.name() + ", and changes are written at its"
                            + " commit, after the release. If it has made them under that lock, updates can be lost");
        } else if (uncertainHolder != null) {
            risks.notChecked(
                    RISK,
                    method,
                    "the method " + uncertainHolder + " may use the database under a monitor that is released before"
                            + " the commit, and the JVM does not tell the monitors of this thread. Run the method once"
                            + " on a platform thread, as in a test, or synchronize only around the transaction");
        } else if (unseenLock != null) {
            risks.notChecked(
                    RISK,
                    method,
                    "Nemcon cannot see whether the method makes changes under " + unseenLock + ". Make the bean a"
                            + " singleton whose package is open to Nemcon, or take the lock around the transaction");
        }
    }

    /** Prefers a monitor, because that is certain to be released too early. */
    private @Nullable Owned heldLock() {
        Owned explicit = null;
        for (Owned lock : free) {
            if (lock.isHeld()) {
                if (lock.isMonitor()) {
                    return lock;
                }
                explicit = explicit == null || neededUntilCommit.contains(explicit) ? lock : explicit;
            }
        }
        Holder holder = bean.maySynchronize() ? monitors.holderInside(call, bean.hasTargets()) : null;
        if (holder == null) {
            return explicit;
        }
        if (!holder.isCertain()) {
            uncertainHolder = holder.method();
            return explicit;
        }
        return new Owned("a monitor that " + holder.method() + " has taken", true, () -> false);
    }

    /** An explicit lock may be kept until after the commit, so only the commit shows whether it was. */
    private void onChangeUnder(Owned lock) {
        if (lock.isMonitor()) {
            monitorOfChanges = lock.name();
        } else if (!neededUntilCommit.contains(lock) && TransactionSynchronizationManager.isSynchronizationActive()) {
            neededUntilCommit.add(lock);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    if (!lock.isHeld()) {
                        risks.check(RISK, method, describe(lock.name()));
                    }
                }
            });
        }
    }

    private String describe(String lock) {
        return "the method " + method + " makes changes under " + lock
                + ", and its transaction commits after the release";
    }
}

package io.nemcon.spring.boot.risk;

import io.nemcon.client.risk.RiskKind;
import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.interceptor.TransactionAspectSupport;

/**
 * Finds a write in a {@code synchronized} method or block inside a {@code @Transactional} method, whose monitor is
 * released before the commit. Asking for a thread's monitors pauses the JVM for a moment, so only the first writes of
 * each transactional method are checked, and all those of a method in which a monitor was found. Thread-safe.
 */
final class HeldMonitors {
    private static final int WRITES_CHECKED = 20;
    private static final int METHODS_MAX = 10_000;

    private final Map<String, AtomicInteger> writesLeft = new ConcurrentHashMap<>();

    /** @param method the one that has begun the calling thread's transaction */
    @Nullable
    Suspicion find(String method) {
        AtomicInteger left = writesLeft.size() < METHODS_MAX
                ? writesLeft.computeIfAbsent(method, first -> new AtomicInteger(WRITES_CHECKED))
                : writesLeft.get(method);
        if (left == null || left.get() <= 0) {
            return null;
        }
        String holder = holderInside(method);
        if (holder == null) {
            left.updateAndGet(count -> count > WRITES_CHECKED ? count : count - 1);
            return null;
        }
        left.set(Integer.MAX_VALUE);
        return new Suspicion(
                RiskKind.LOCK_RELEASED_EARLY,
                method,
                "the method " + holder + " writes while it is synchronized, and its transaction commits afterwards");
    }

    /** Only the class of the transactional method counts, because libraries synchronize for reasons of their own. */
    @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId().
    private static @Nullable String holderInside(String method) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        ThreadInfo thread = threads.isObjectMonitorUsageSupported()
                ? threads.getThreadInfo(new long[] {Thread.currentThread().getId()}, true, false)[0]
                : null;
        if (thread == null) {
            return null; // A virtual thread has no such information.
        }
        int begin = depthOf(method, thread.getStackTrace());
        for (MonitorInfo monitor : thread.getLockedMonitors()) {
            StackTraceElement frame = monitor.getLockedStackFrame();
            if (frame != null
                    && monitor.getLockedStackDepth() <= begin
                    && frame.getClassName().equals(thread.getStackTrace()[begin].getClassName())) {
                return frame.getClassName() + "." + frame.getMethodName();
            }
        }
        return null;
    }

    /** Returns the depth of the innermost call of that method that a proxy has made; -1 if there is none. */
    private static int depthOf(String method, StackTraceElement[] frames) {
        int found = -1;
        for (int depth = 0; depth < frames.length; depth++) {
            if (found >= 0 && frames[depth].getClassName().equals(TransactionAspectSupport.class.getName())) {
                return found;
            }
            if (method.equals(frames[depth].getClassName() + "." + frames[depth].getMethodName())) {
                found = depth;
            }
        }
        return -1;
    }
}

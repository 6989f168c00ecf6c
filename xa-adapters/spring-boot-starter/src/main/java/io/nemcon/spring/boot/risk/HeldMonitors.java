package io.nemcon.spring.boot.risk;

import java.lang.StackWalker.StackFrame;
import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds a {@code synchronized} block on any object inside a {@code @Transactional} method. Asking for a thread's
 * monitors pauses the JVM for a moment. A place in the code is either inside such a block or not, so the JVM is asked
 * only until each place has been seen without a monitor. Thread-safe.
 */
final class HeldMonitors {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final String INTERCEPTOR = TransactionAspectSupport.class.getName();

    /** Null before Java 21. */
    private static final @Nullable Method IS_VIRTUAL = ClassUtils.getMethodIfAvailable(Thread.class, "isVirtual");

    /** With more places than this, they are all looked at anew. */
    private static final int PLACES_MAX = 100_000;

    private record Place(String type, String method, String descriptor, int instruction) {}

    /** @param classes the bean's class and its superclasses. Libraries synchronize for reasons of their own */
    record Call(Set<String> classes, String methodName) {
        boolean is(String type, String method) {
            return methodName.equals(method) && classes.contains(type);
        }
    }

    private final Set<Place> unsynchronized = ConcurrentHashMap.newKeySet();

    /** Whether the JVM tells the monitors of the calling thread. It does not for a virtual thread. */
    static boolean areVisible() {
        return THREADS.isObjectMonitorUsageSupported()
                && (IS_VIRTUAL == null
                        || Boolean.FALSE.equals(ReflectionUtils.invokeMethod(IS_VIRTUAL, Thread.currentThread())));
    }

    /** Whether the calling thread is inside this call, and not in the commit after it. */
    static boolean isRunning(Call call) {
        return !placesIn(call).isEmpty();
    }

    /** Returns the method that has taken a monitor inside this call; null if there is none. Needs {@link #areVisible}. */
    @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId().
    @Nullable
    String holderInside(Call call) {
        List<Place> places = placesIn(call);
        if (unsynchronized.containsAll(places)) {
            return null;
        }
        ThreadInfo thread =
                THREADS.getThreadInfo(new long[] {Thread.currentThread().getId()}, true, false)[0];
        int begin = depthOf(call, thread.getStackTrace());
        MonitorInfo[] monitors = thread.getLockedMonitors();
        boolean any = false;
        for (MonitorInfo monitor : monitors) {
            StackTraceElement frame = monitor.getLockedStackFrame();
            if (frame != null
                    && monitor.getLockedStackDepth() <= begin
                    && call.classes().contains(frame.getClassName())) {
                if (!isHeldBelow(begin, monitor, monitors)) {
                    return frame.getClassName() + "." + frame.getMethodName();
                }
                any = true;
            }
        }
        if (!any) {
            if (unsynchronized.size() > PLACES_MAX) {
                unsynchronized.clear();
            }
            unsynchronized.addAll(places);
        }
        return null;
    }

    /** A monitor that a caller of the proxy holds too lasts beyond the commit. */
    private static boolean isHeldBelow(int depth, MonitorInfo monitor, MonitorInfo[] all) {
        return Arrays.stream(all)
                .anyMatch(other -> other.getLockedStackDepth() > depth
                        && other.getIdentityHashCode() == monitor.getIdentityHashCode());
    }

    /** Returns where the bean's methods stand, down to the innermost such call that a proxy has made. */
    private static List<Place> placesIn(Call call) {
        return STACK.walk(frames -> {
            List<Place> places = new ArrayList<>();
            int inside = 0;
            for (Iterator<StackFrame> all = frames.iterator(); all.hasNext(); ) {
                StackFrame frame = all.next();
                String type = frame.getClassName();
                if (inside > 0 && type.equals(INTERCEPTOR)) {
                    return places.subList(0, inside);
                }
                if (call.classes().contains(type)) {
                    places.add(new Place(type, frame.getMethodName(), frame.getDescriptor(), frame.getByteCodeIndex()));
                    inside = call.is(type, frame.getMethodName()) ? places.size() : inside;
                }
            }
            return List.of();
        });
    }

    /** Returns the depth of the innermost such call that a proxy has made; -1 if there is none. */
    private static int depthOf(Call call, StackTraceElement[] frames) {
        int found = -1;
        for (int depth = 0; depth < frames.length; depth++) {
            if (found >= 0 && frames[depth].getClassName().equals(INTERCEPTOR)) {
                return found;
            }
            if (call.is(frames[depth].getClassName(), frames[depth].getMethodName())) {
                found = depth;
            }
        }
        return -1;
    }
}

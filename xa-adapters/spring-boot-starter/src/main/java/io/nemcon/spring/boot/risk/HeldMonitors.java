package io.nemcon.spring.boot.risk;

import io.nemcon.spring.boot.risk.SynchronizedCode.Answer;
import java.lang.StackWalker.StackFrame;
import java.lang.management.ManagementFactory;
import java.lang.management.MonitorInfo;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds a {@code synchronized} block on any object inside a {@code @Transactional} method. Asking for a thread's
 * monitors pauses the JVM for a moment. A place in the code is either inside such a block or not, so the JVM is asked
 * only until each place has been seen without a monitor. It does not tell those of a virtual thread, for which the class
 * files are asked instead. Thread-safe.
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

    /** @param isCertain false if the method may hold no monitor, or one that lasts beyond the commit */
    record Holder(String method, boolean isCertain) {}

    private final Set<Place> unsynchronized = ConcurrentHashMap.newKeySet();

    /** Whether the JVM tells the monitors of the calling thread. It does not for a virtual thread. */
    private static boolean areVisible() {
        return THREADS.isObjectMonitorUsageSupported()
                && (IS_VIRTUAL == null
                        || Boolean.FALSE.equals(ReflectionUtils.invokeMethod(IS_VIRTUAL, Thread.currentThread())));
    }

    /** Whether the calling thread is inside this call, and not in the commit after it. */
    static boolean isRunning(Call call) {
        return !placesIn(call).isEmpty();
    }

    /**
     * Returns the method that has taken a monitor inside this call; null if there is none.
     *
     * @param knowsBeanMonitors whether the caller looks for the monitors of synchronized methods itself
     */
    @Nullable
    Holder holderInside(Call call, boolean knowsBeanMonitors) {
        if (!areVisible()) {
            return holderByClassFiles(call, knowsBeanMonitors);
        }
        String method = holderByJvm(call);
        return method == null ? null : new Holder(method, true);
    }

    /** The monitor's object is not known, so any synchronized caller of the proxy may hold the same one. */
    private static @Nullable Holder holderByClassFiles(Call call, boolean knowsBeanMonitors) {
        List<StackFrame> frames = STACK.walk(Stream::toList);
        int begin = depthOf(call, frames, StackFrame::getClassName, StackFrame::getMethodName);
        Holder possible = null;
        for (StackFrame frame : frames.subList(0, begin + 1)) {
            Answer held =
                    call.classes().contains(frame.getClassName()) ? holdsMonitor(frame, !knowsBeanMonitors) : Answer.NO;
            String method = frame.getClassName() + "." + frame.getMethodName();
            if (held == Answer.YES) {
                return new Holder(
                        method,
                        frames.subList(begin + 1, frames.size()).stream()
                                .filter(outer -> mayBeOfApplication(outer.getDeclaringClass()))
                                .allMatch(outer -> holdsMonitor(outer, true) == Answer.NO));
            }
            possible = held == Answer.UNKNOWN ? new Holder(method, false) : possible;
        }
        return possible;
    }

    private static Answer holdsMonitor(StackFrame frame, boolean countsMethods) {
        SynchronizedCode code = SynchronizedCode.of(frame.getDeclaringClass());
        return countsMethods && code.isInMethod(frame) ? Answer.YES : code.isInBlock(frame);
    }

    /** A proxy has no class file, and takes no monitor. */
    private static boolean mayBeOfApplication(Class<?> type) {
        return !BeanLocks.isOfLibrary(type.getName())
                && !Proxy.isProxyClass(type)
                && !type.getName().contains(ClassUtils.CGLIB_CLASS_SEPARATOR);
    }

    @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId().
    private @Nullable String holderByJvm(Call call) {
        List<Place> places = placesIn(call);
        if (unsynchronized.containsAll(places)) {
            return null;
        }
        ThreadInfo thread =
                THREADS.getThreadInfo(new long[] {Thread.currentThread().getId()}, true, false)[0];
        int begin = depthOf(
                call,
                List.of(thread.getStackTrace()),
                StackTraceElement::getClassName,
                StackTraceElement::getMethodName);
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
    private static <F> int depthOf(
            Call call, List<F> frames, Function<F, String> typeOf, Function<F, String> methodOf) {
        int found = -1;
        for (int depth = 0; depth < frames.size(); depth++) {
            String type = typeOf.apply(frames.get(depth));
            if (found >= 0 && type.equals(INTERCEPTOR)) {
                return found;
            }
            if (call.is(type, methodOf.apply(frames.get(depth)))) {
                found = depth;
            }
        }
        return -1;
    }
}

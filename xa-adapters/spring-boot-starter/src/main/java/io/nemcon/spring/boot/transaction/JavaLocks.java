package io.nemcon.spring.boot.transaction;

import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.lang.reflect.Method;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The monitors and the exclusive locks of {@code java.util.concurrent} that a thread holds, as the JVM tells them. */
final class JavaLocks {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    /** Null before Java 21. */
    private static final @Nullable Method IS_VIRTUAL = ClassUtils.getMethodIfAvailable(Thread.class, "isVirtual");

    private JavaLocks() {}

    /** Whether the JVM tells the locks of the calling thread. It does not for a virtual thread. */
    static boolean areVisible() {
        return THREADS.isObjectMonitorUsageSupported()
                && THREADS.isSynchronizerUsageSupported()
                && (IS_VIRTUAL == null
                        || Boolean.FALSE.equals(ReflectionUtils.invokeMethod(IS_VIRTUAL, Thread.currentThread())));
    }

    /** Returns the class and identity of each lock of the calling thread. The JVM pauses while it searches its heap. */
    @SuppressWarnings("deprecation") // Java 17 has no Thread.threadId().
    static Set<String> held() {
        ThreadInfo thread =
                THREADS.getThreadInfo(new long[] {Thread.currentThread().getId()}, true, true)[0];
        return Stream.concat(Stream.of(thread.getLockedMonitors()), Stream.of(thread.getLockedSynchronizers()))
                .map(LockInfo::toString)
                .collect(Collectors.toUnmodifiableSet());
    }
}

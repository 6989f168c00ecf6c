package io.nemcon.spring.transaction;

import java.lang.management.LockInfo;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The monitors and the exclusive locks of {@code java.util.concurrent} that a thread holds, as the JVM tells them. */
final class JavaLocks {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private JavaLocks() {}

    /** Whether the JVM tells the locks of the calling thread. It does not for a virtual thread. */
    static boolean areVisible() {
        return THREADS.isObjectMonitorUsageSupported()
                && THREADS.isSynchronizerUsageSupported()
                && !Thread.currentThread().isVirtual();
    }

    /** Returns the class and identity of each lock of the calling thread. The JVM pauses while it searches its heap. */
    static Set<String> held() {
        ThreadInfo thread =
                THREADS.getThreadInfo(new long[] {Thread.currentThread().threadId()}, true, true)[0];
        return Stream.concat(Stream.of(thread.getLockedMonitors()), Stream.of(thread.getLockedSynchronizers()))
                .map(LockInfo::toString)
                .collect(Collectors.toUnmodifiableSet());
    }
}

package io.nemcon.spring.boot.risk;

import io.nemcon.client.risk.RiskKind;
import io.nemcon.client.risk.RiskPolicy;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the transaction that waits for the calling thread's task, on an executor that Nemcon cannot watch. The task is
 * a lambda or a method reference of some class, and a thread with a transaction waits for a result in that same class.
 * Thread-safe.
 */
final class AwaitedTasks {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.SHOW_HIDDEN_FRAMES);
    private static final String LAMBDA_CLASS = "$$Lambda";
    private static final List<String> PLATFORM = List.of("java.", "jdk.", "sun.");
    private static final List<String> WAITING = List.of(
            "java.util.concurrent.CompletableFuture",
            "java.util.concurrent.CountDownLatch",
            "java.util.concurrent.ForkJoinTask",
            "java.util.concurrent.FutureTask");

    private final Set<Thread> inTransaction = ConcurrentHashMap.newKeySet();
    private final Sampler looks;

    AwaitedTasks(RiskPolicy policy) {
        this.looks = new Sampler(policy);
    }

    /** Called when the calling thread has begun its outermost transaction, if that may write. */
    void onBegin() {
        inTransaction.add(Thread.currentThread());
    }

    void onEnd() {
        inTransaction.remove(Thread.currentThread());
    }

    /** Called for a thread that has no transaction. */
    @Nullable
    Suspicion find() {
        String task =
                inTransaction.stream().anyMatch(AwaitedTasks::isWaiting) ? STACK.walk(AwaitedTasks::taskOf) : null;
        if (task == null || !looks.mayLook(task)) {
            return null;
        }
        String creator = task.substring(0, task.indexOf(LAMBDA_CLASS));
        for (Thread thread : inTransaction) {
            StackTraceElement waiter = isWaiting(thread) ? methodThatAwaitsResult(thread.getStackTrace()) : null;
            if (waiter != null && waiter.getClassName().equals(creator)) {
                String method = creator + "." + waiter.getMethodName();
                return new Suspicion(
                        RiskKind.WORK_ON_OTHER_THREAD,
                        method,
                        "the method " + method + " waits in a transaction for a task that writes on the thread "
                                + Thread.currentThread().getName());
            }
        }
        return null;
    }

    private static boolean isWaiting(Thread thread) {
        Thread.State state = thread.getState();
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    /** Returns the class of the lambda that is the first code on this thread that is not the platform's; otherwise null. */
    private static @Nullable String taskOf(Stream<StackFrame> frames) {
        String first = frames.map(StackFrame::getClassName)
                .filter(type -> !isOfPlatform(type))
                .reduce((inner, outer) -> outer)
                .orElse("");
        return first.contains(LAMBDA_CLASS) ? first : null;
    }

    private static @Nullable StackTraceElement methodThatAwaitsResult(StackTraceElement[] frames) {
        boolean awaits = false;
        for (StackTraceElement frame : frames) {
            String type = frame.getClassName();
            if (!isOfPlatform(type)) {
                return awaits ? frame : null;
            }
            awaits |= WAITING.contains(type)
                    || (type.equals(Thread.class.getName())
                            && frame.getMethodName().equals("join"));
        }
        return null;
    }

    private static boolean isOfPlatform(String type) {
        return PLATFORM.stream().anyMatch(type::startsWith);
    }
}

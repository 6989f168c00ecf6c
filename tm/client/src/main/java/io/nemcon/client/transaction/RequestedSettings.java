package io.nemcon.client.transaction;

import io.nemcon.client.branch.BranchSettings;
import io.nemcon.core.id.BranchId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The isolation level and read-only mode that frameworks have asked for in one transaction. Thread-safe. */
public final class RequestedSettings {

    private volatile BranchSettings configured = BranchSettings.DEFAULTS;

    /** @param resources tests the hash of a resource's name */
    private record Method(Thread thread, BranchSettings settings, LongPredicate resources, List<Runnable> endings) {}

    /** The running methods that have settings of their own, innermost first. */
    private final List<Method> methods = new CopyOnWriteArrayList<>();

    public void configure(BranchSettings wanted) {
        configured = wanted;
    }

    public BranchSettings configured() {
        return configured;
    }

    /** Applies settings to the calling thread's work in these resources, until the returned action runs. */
    public Runnable beginMethod(BranchSettings settings, LongPredicate resources) {
        Method method = new Method(Thread.currentThread(), settings, resources, new ArrayList<>(0));
        methods.add(0, method);
        return () -> {
            methods.remove(method);
            method.endings().forEach(Runnable::run);
        };
    }

    @Nullable
    BranchSettings ofMethod(BranchId branch) {
        Method method = methodIn(branch);
        return method == null ? null : method.settings();
    }

    void atEndOfMethod(BranchId branch, Runnable action) {
        Objects.requireNonNull(methodIn(branch)).endings().add(action);
    }

    private @Nullable Method methodIn(BranchId branch) {
        for (Method method : methods) {
            if (method.thread() == Thread.currentThread() && method.resources().test(branch.resourceHash())) {
                return method;
            }
        }
        return null;
    }
}

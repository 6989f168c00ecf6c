package io.nemcon.simulation.machine;

import java.lang.reflect.Constructor;
import java.lang.reflect.InaccessibleObjectException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Runs virtual threads in turn on the thread that runs the simulation. Passing on a turn is then a jump to another
 * stack, while with platform threads one has to be put to sleep and another one woken. The JDK lets others schedule
 * virtual threads only with {@code --add-opens java.base/java.lang=ALL-UNNAMED}.
 */
final class Carrier implements Executor {

    private static final @Nullable Constructor<?> VIRTUAL_THREAD = virtualThread();

    /**
     * Virtual threads that can go on. A simulation has at most one, but the JDK may add it from a thread of its own.
     */
    private final Queue<Runnable> ready = new ConcurrentLinkedQueue<>();

    private static @Nullable Constructor<?> virtualThread() {
        try {
            Constructor<?> constructor = Class.forName("java.lang.VirtualThread")
                    .getDeclaredConstructor(Executor.class, String.class, int.class, Runnable.class);
            constructor.setAccessible(true);
            return constructor;
        } catch (ReflectiveOperationException | InaccessibleObjectException notHere) {
            return null;
        }
    }

    static boolean isPossible() {
        return VIRTUAL_THREAD != null;
    }

    Thread thread(Runnable body, String name) {
        if (VIRTUAL_THREAD == null) {
            throw new IllegalStateException("this JVM gives nobody virtual threads to schedule");
        }
        try {
            return (Thread) VIRTUAL_THREAD.newInstance(this, name, 0, body);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("virtual thread " + name + " can't be made", e);
        }
    }

    /** Called by the JDK when a virtual thread can go on. */
    @Override
    public void execute(Runnable goOn) {
        ready.add(goOn);
    }

    /** Called by the thread that runs the simulation. Returns when all virtual threads wait. */
    void carry() {
        Runnable goOn;
        while ((goOn = ready.poll()) != null) {
            goOn.run();
        }
    }
}

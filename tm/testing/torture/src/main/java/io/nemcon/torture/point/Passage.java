package io.nemcon.torture.point;

import io.nemcon.torture.woven.Given;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import net.bytebuddy.asm.Advice;
import net.bytebuddy.implementation.bytecode.assign.Assigner.Typing;
import org.jspecify.annotations.Nullable;

/** The code that is woven into the product at its crash points. The woven methods call the public ones. */
public final class Passage {

    /** What a method returns that was not carried out. */
    public record Instead(@Nullable Object value) {}

    private Passage() {}

    /** Returns null if the method goes on. */
    public static @Nullable Instead before(String name, @Nullable Object self, Object[] arguments) {
        CrashPlace place = CrashPoints.place(name);
        return place.isPassedWith(arguments) && ArmedPoints.failsAt(place.point())
                ? new Instead(fail(place, self, arguments))
                : null;
    }

    /** Returns what the method returns. A future passes the point when it is done. */
    public static @Nullable Object after(
            String name, @Nullable Object self, Object[] arguments, @Nullable Object returned) {
        CrashPlace place = CrashPoints.place(name);
        if (!place.isPassedWith(arguments)) {
            return returned;
        }
        return returned instanceof CompletableFuture<?> answer
                ? answered(place, self, arguments, answer)
                : ArmedPoints.failsAt(place.point()) ? fail(place, self, arguments) : returned;
    }

    @SuppressWarnings("unchecked") // instead of a future, a future is returned
    private static <T> CompletableFuture<T> answered(
            CrashPlace place, @Nullable Object self, Object[] arguments, CompletableFuture<T> answer) {
        return answer.thenCompose(value -> ArmedPoints.failsAt(place.point())
                ? (CompletableFuture<T>) Objects.requireNonNull(fail(place, self, arguments))
                : CompletableFuture.completedFuture(value));
    }

    private static @Nullable Object fail(CrashPlace place, @Nullable Object self, Object[] arguments) {
        CrashPlace.Failure failure = place.failure();
        if (failure == null) {
            throw new IllegalStateException("nothing can fail at " + place);
        }
        try {
            return failure.fail("failed at " + place.point() + ", as a test asked for", self, arguments);
        } catch (Exception asItsCallersKnowIt) {
            throw undeclared(asItsCallersKnowIt);
        }
    }

    /** Throws a checked exception out of a method that does not declare it: the woven one does. */
    private static RuntimeException undeclared(Exception failure) {
        Passage.<RuntimeException>doThrow(failure);
        return new IllegalStateException("not reached", failure);
    }

    @SuppressWarnings("unchecked")
    private static <X extends Exception> void doThrow(Exception failure) throws X {
        throw (X) failure;
    }

    static final class Before {

        private Before() {}

        @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
        static @Nullable Instead enter(
                @Given String place,
                @Advice.This(optional = true) @Nullable Object self,
                @Advice.AllArguments Object[] arguments) {
            return Passage.before(place, self, arguments);
        }

        @Advice.OnMethodExit
        static void exit(
                @Advice.Enter @Nullable Instead instead,
                @Advice.Return(readOnly = false, typing = Typing.DYNAMIC) @Nullable Object returned) {
            if (instead != null) {
                returned = instead.value();
            }
        }
    }

    static final class After {

        private After() {}

        @Advice.OnMethodExit
        static void exit(
                @Given String place,
                @Advice.This(optional = true) @Nullable Object self,
                @Advice.AllArguments Object[] arguments,
                @Advice.Return(readOnly = false, typing = Typing.DYNAMIC) @Nullable Object returned) {
            returned = Passage.after(place, self, arguments, returned);
        }
    }
}

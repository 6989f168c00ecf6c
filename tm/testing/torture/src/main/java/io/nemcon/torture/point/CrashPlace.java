package io.nemcon.torture.point;

import io.nemcon.torture.woven.Place;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A method of the product that passes a crash point, before or after it does its work.
 *
 * @param method with its class
 * @param arguments number of the method's arguments, since its name may be overloaded
 * @param failure how the step fails there; null if it can't
 * @param about the point is passed only if this is true of one of the arguments; null for any
 */
record CrashPlace(
        CrashPoint point,
        boolean before,
        String method,
        int arguments,
        @Nullable Failure failure,
        @Nullable Predicate<Object> about) {

    /** Makes a step fail in the way in which its callers know it. */
    interface Failure {

        /**
         * Returns what the method returns instead, or throws what it throws.
         *
         * @param self the object whose method it is; null if it is static
         */
        @Nullable
        Object fail(String why, @Nullable Object self, Object[] arguments) throws Exception;
    }

    /** Returns the same place for calls that are about something of this type. */
    CrashPlace about(Class<?> type) {
        return about(type::isInstance);
    }

    CrashPlace about(Predicate<Object> given) {
        return new CrashPlace(point, before, method, arguments, failure, given);
    }

    boolean isPassedWith(Object[] given) {
        return about == null || Stream.of(given).anyMatch(about);
    }

    Place woven() {
        int dot = method.lastIndexOf('.');
        return new Place(
                method.substring(0, dot),
                method.substring(dot + 1),
                arguments,
                before ? Passage.Before.class : Passage.After.class,
                toString());
    }

    /** Names it, also in the woven code. */
    @Override
    public String toString() {
        return point + (before ? " before " : " after ") + method;
    }
}

package io.nemcon.torture.woven;

/**
 * A method into which code is woven.
 *
 * @param arguments number of the method's arguments, since its name may be overloaded
 * @param advice the code that is woven around it, as Byte Buddy's {@code Advice} wants it
 * @param given a value for the advice, see {@link Given}; it also names the place in messages
 */
public record Place(String type, String method, int arguments, Class<?> advice, String given) {

    /** A place whose advice needs no value. */
    public Place(String type, String method, int arguments, Class<?> advice) {
        this(type, method, arguments, advice, type + "." + method);
    }
}

package io.nemcon.likelocal;

/** What each service offers to the others. */
public interface Remote {

    /** Runs a {@link Call} in its text form. */
    String call(String call);
}

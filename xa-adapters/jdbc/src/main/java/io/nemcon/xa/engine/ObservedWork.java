package io.nemcon.xa.engine;

import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** What was seen of the application's statements in one branch. These methods send no query. */
public interface ObservedWork {

    /** Whether anything was done at all. */
    boolean any();

    /** Whether anything but reads was seen. */
    boolean mayHaveWritten();

    /** Whether the server refuses all writes of this transaction, so that a vote could not write either. */
    default boolean isReadOnly() {
        return false;
    }

    /** Returns why the work can't be committed; null if it can. */
    @Nullable
    String trouble();

    /** Returns the error because of which the work can't be committed; null if there was none. */
    @Nullable
    SQLException failure();

    /** See {@link io.nemcon.client.branch.Branch#partCommitted}. */
    default String partCommitted() {
        return "";
    }
}

package io.nemcon.server.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One operation of a write, as the client sent it. The tree checks all of its values. */
public sealed interface Operation {

    /** The version that matches every version. */
    int ANY_VERSION = -1;

    String path();

    /**
     * @param flags the number of a {@code CreateMode}
     * @param ttlMs {@link #NO_TTL} if the request has none
     */
    record Create(String path, byte @Nullable [] data, List<Acl> acl, int flags, long ttlMs) implements Operation {

        public static final int PERSISTENT = 0;
        public static final int EPHEMERAL = 1;
        public static final int PERSISTENT_SEQUENTIAL = 2;
        public static final int EPHEMERAL_SEQUENTIAL = 3;
        public static final int CONTAINER = 4;
        public static final int TTL = 5;
        public static final int TTL_SEQUENTIAL = 6;

        public static final long NO_TTL = -1;
    }

    record Delete(String path, int version) implements Operation {}

    record SetData(String path, byte @Nullable [] data, int version) implements Operation {}

    record SetAcl(String path, List<Acl> acl, int version) implements Operation {}

    record Check(String path, int version) implements Operation {}
}

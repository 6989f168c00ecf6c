package io.nemcon.node.log.local;

import java.io.IOException;
import java.nio.file.Path;

/** Forces folders to disk in the way that this operating system allows. */
public final class Folders {
    private Folders() {}

    /** Makes the creation, renaming and deletion of a folder's files durable. On Windows it does nothing. */
    public static void force(Path folder) throws IOException {
        Platform.HERE.force(folder);
    }
}

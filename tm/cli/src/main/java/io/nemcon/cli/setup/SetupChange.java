package io.nemcon.cli.setup;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Base of the commands that change an existing setup folder. Only one of them works in a folder at a time. */
abstract class SetupChange extends SetupTask {

    /** An empty file that the running command locks. */
    static final Path LOCK = Path.of(".lock");

    abstract void change(Setup setup, FileChanges changes) throws IOException;

    @Override
    final void run(Path folder) throws IOException {
        if (!Files.exists(folder.resolve(Setup.FILE))) {
            throw new IOException("there is no " + folder.resolve(Setup.FILE) + ", or it can't be read; name the folder"
                    + " that 'nemcon init' wrote with --folder, and run the command as its owner");
        }
        try (FileChannel lock =
                FileChannel.open(folder.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new IOException("another command is changing " + folder + "; try again when it has ended");
            }
            change(Setup.read(folder), new FileChanges(folder));
        }
    }
}

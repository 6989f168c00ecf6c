package io.nemcon.cli.setup;

import io.nemcon.wire.config.ConfigException;
import io.nemcon.wire.credentials.CredentialsFile;
import io.nemcon.wire.credentials.CredentialsFile.Entry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Reads the credentials files in the nodes' folders, which people edit too. */
final class NodeCredentials {

    private NodeCredentials() {}

    /** Returns the credentials. Refuses copies that differ, because one of them may still have a revoked secret. */
    static List<Entry> read(FileChanges changes, Setup setup) throws IOException {
        List<Path> files = setup.nodeFolders().stream()
                .map(node -> changes.resolve(node.file(NodeFolder.CREDENTIALS)))
                .toList();
        List<Entry> first = read(files.get(0));
        for (Path other : files) {
            if (!read(other).equals(first)) {
                throw new IOException(files.get(0) + " and " + other
                        + " have different credentials; copy the current file over the other one");
            }
        }
        return first;
    }

    private static List<Entry> read(Path file) throws IOException {
        try {
            return CredentialsFile.read(file);
        } catch (ConfigException unusable) {
            throw new IOException(String.valueOf(unusable.getMessage()), unusable);
        }
    }
}

package io.nemcon.node.files;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates files and folders that only their owner can access, from the moment they exist. On a file system without
 * POSIX permissions, as on Windows, they inherit the rights of their folder.
 */
public final class OwnerOnly {

    private static final Logger LOG = LoggerFactory.getLogger(OwnerOnly.class);

    private static final Set<PosixFilePermission> OF_OTHERS = Set.copyOf(PosixFilePermissions.fromString("------rwx"));

    private OwnerOnly() {}

    /** Creates the folder unless it exists, and returns it. Missing parents get the usual permissions. */
    public static Path createFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return folder;
        }
        Path parent = folder.toAbsolutePath().getParent();
        if (parent != null && !Files.isDirectory(parent)) {
            Files.createDirectories(parent);
        }
        return Files.createDirectories(folder, mode(folder, "rwx------"));
    }

    /**
     * Creates an empty file, and returns it.
     *
     * @throws FileAlreadyExistsException if it exists
     */
    public static Path createFile(Path file) throws IOException {
        return Files.createFile(file, mode(file, "rw-------"));
    }

    /** Creates a folder that is to hold only Nemcon's files, or {@linkplain #closeToOthers closes} an existing one. */
    public static void createOrCloseFolder(Path folder) throws IOException {
        closeToOthers(createFolder(folder));
    }

    /**
     * Takes all permissions from the users who are neither the owner nor in the group. The group keeps its permissions,
     * because backups and containers rely on them. A folder that everybody may write to is shared on purpose, and stays
     * as it is. So does what belongs to another user, such as the root of a volume.
     */
    public static void closeToOthers(Path path) {
        if (!hasPermissions(path)) {
            return;
        }
        try {
            Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(path));
            boolean shared = Files.isDirectory(path) && permissions.contains(PosixFilePermission.OTHERS_WRITE);
            if (!shared && permissions.removeAll(OF_OTHERS)) {
                Files.setPosixFilePermissions(path, permissions);
            }
        } catch (IOException notPermitted) {
            LOG.info("{} could not be closed to other users of this machine: {}", path, notPermitted.toString());
        }
    }

    private static FileAttribute<?>[] mode(Path path, String mode) {
        return hasPermissions(path)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode))}
                : new FileAttribute<?>[0];
    }

    private static boolean hasPermissions(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}

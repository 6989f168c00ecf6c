package io.nemcon.xa.redo.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A redo file. Its name consists of the resource name and a sequence number. The files of a resource in one folder are
 * written one after another.
 *
 * @param newest whether this is the resource's latest file in the folder
 */
record RedoFile(Path path, String resource, long number, boolean newest) {

    private static final Pattern FILE_NAME_PATTERN = Pattern.compile("(.+)\\.(\\d{12})\\.redo");

    static Path path(Path folder, String resource, long number) {
        return folder.resolve(String.format(Locale.ROOT, "%s.%012d.redo", resource, number));
    }

    /** Returns the empty file that exists if the database has lost the last branches of this file. */
    Path restoreMarker() {
        return path.resolveSibling(String.format(Locale.ROOT, "%s.%012d.restored", resource, number));
    }

    /** Returns the files of a folder in the order in which they were written. */
    static List<RedoFile> listIn(Path folder, @Nullable String resource) throws IOException {
        List<RedoFile> files = new ArrayList<>();
        try (Stream<Path> all = Files.list(folder)) {
            all.forEach(path -> {
                Matcher name = FILE_NAME_PATTERN.matcher(String.valueOf(path.getFileName()));
                if (name.matches() && (resource == null || name.group(1).equals(resource))) {
                    files.add(new RedoFile(path, name.group(1), Long.parseLong(name.group(2)), false));
                }
            });
        }
        files.sort(Comparator.comparing(RedoFile::resource).thenComparing(RedoFile::number));
        for (int i = 0; i < files.size(); i++) {
            RedoFile one = files.get(i);
            if (i + 1 == files.size() || !files.get(i + 1).resource.equals(one.resource)) {
                files.set(i, new RedoFile(one.path, one.resource, one.number, true));
            }
        }
        return files;
    }
}

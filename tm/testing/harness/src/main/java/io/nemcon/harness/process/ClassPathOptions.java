package io.nemcon.harness.process;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The options with which another JVM has this one's classes. Where the property {@value #ARCHIVE} names a folder that
 * {@code .ci/archive-classes} has made, it takes them from that archive: tests start hundreds of processes.
 */
final class ClassPathOptions {

    private static final String ARCHIVE = "nemcon.classArchive";

    private ClassPathOptions() {}

    static List<String> ofThisProcess() throws IOException {
        String own = System.getProperty("java.class.path");
        String folder = System.getProperty(ARCHIVE, "");
        return folder.isEmpty() ? List.of("-cp", own) : withArchive(own, Path.of(folder));
    }

    /** The JVM wants the archive's jars first. If one of them is not on the class path, the archive is not used. */
    static List<String> withArchive(String own, Path folder) throws IOException {
        String archived = Files.readString(folder.resolve("classpath.txt"));
        Set<String> names = entries(archived).map(ClassPathOptions::name).collect(toSet());
        if (!entries(own).map(ClassPathOptions::name).collect(toSet()).containsAll(names)) {
            return List.of("-cp", own);
        }
        Stream<String> others = entries(own).filter(entry -> !names.contains(name(entry)));
        String all = Stream.concat(entries(archived), others).collect(joining(File.pathSeparator));
        return List.of("-XX:SharedArchiveFile=" + folder.resolve("classes.jsa"), "-cp", all);
    }

    private static Stream<String> entries(String path) {
        return Stream.of(path.split(File.pathSeparator));
    }

    private static String name(String entry) {
        return new File(entry).getName();
    }
}

package io.nemcon.torture.report;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The logs of a run's processes. Immutable. */
public record Logs(Path folder) {

    private static final String FILE_END = ".log";
    private static final int LINES_MAX = 20;
    private static final int LINE_MAX = 260;

    /** Returns a few lines that contain this text, each after the name of its file; none if there are no logs. */
    public List<String> naming(String text) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        List<String> found = new ArrayList<>();
        List<Path> files;
        try (Stream<Path> all = Files.list(folder)) {
            files = all.filter(file -> file.toString().endsWith(FILE_END))
                    .sorted()
                    .toList();
        }
        for (Path file : files) {
            addFrom(file, text, found);
        }
        return found;
    }

    /** Reads bytes as they are, since a database may have logged anything. */
    private static void addFrom(Path file, String text, List<String> found) throws IOException {
        try (BufferedReader lines = Files.newBufferedReader(file, StandardCharsets.ISO_8859_1)) {
            for (String line = lines.readLine(); line != null && found.size() < LINES_MAX; line = lines.readLine()) {
                if (line.contains(text)) {
                    String cut = line.length() > LINE_MAX ? line.substring(0, LINE_MAX) + " ..." : line;
                    found.add(file.getFileName() + ": " + cut);
                }
            }
        }
    }
}

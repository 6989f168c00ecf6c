package io.nemcon.benchmarks.result;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The text of a page whose generated parts stand between markers. The file changes only in {@link #save}. */
final class PageText {

    /** A generated part, by the name in its markers. */
    record Part(String name) {
        String begin() {
            return "<!-- " + name + ": written by nemcon bench report -->";
        }

        String end() {
            return "<!-- end of " + name + " -->";
        }
    }

    private final Path file;
    private String text;

    PageText(Path file) throws IOException {
        this.file = file;
        this.text = Files.readString(file);
    }

    String get(Part part) throws IOException {
        return text.substring(start(part), text.indexOf(part.end()));
    }

    void set(Part part, List<String> lines) throws IOException {
        text = text.substring(0, start(part)) + "\n\n"
                + String.join("\n", lines).strip() + "\n\n" + text.substring(text.indexOf(part.end()));
    }

    private int start(Part part) throws IOException {
        int begin = text.indexOf(part.begin());
        if (begin < 0 || text.indexOf(part.end()) < begin) {
            throw new IOException(file + " has no place for figures: the lines " + part.begin() + " and " + part.end());
        }
        return begin + part.begin().length();
    }

    void save() throws IOException {
        Files.writeString(file, text);
    }
}

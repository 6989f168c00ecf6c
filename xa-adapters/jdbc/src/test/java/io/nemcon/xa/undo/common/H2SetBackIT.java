package io.nemcon.xa.undo.common;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.io.TempDir;

/** On H2 in files. */
class H2SetBackIT extends SetBackConformance {

    @TempDir
    Path place;

    @Override
    String url(String database) {
        return "jdbc:h2:" + place.resolve(database);
    }

    @Override
    void create(String database) {}

    @Override
    void copy(String from, String to) throws Exception {
        Files.copy(place.resolve(from + ".mv.db"), place.resolve(to + ".mv.db"), StandardCopyOption.REPLACE_EXISTING);
    }
}

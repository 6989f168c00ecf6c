package io.nemcon.torture.history;

import io.nemcon.harness.LineFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the holds of locks from histories. For a single use, by one thread. */
public final class Holds {

    private final List<Hold> all = new ArrayList<>();
    private final Map<String, Integer> places = new LinkedHashMap<>();
    private final String incarnation;

    private Holds(String incarnation) {
        this.incarnation = incarnation;
    }

    /** Reads the grants that {@link HistoryFile}s recorded. A lock without a release was held when its app died. */
    public static List<Hold> read(Collection<Path> files) throws IOException {
        List<Hold> found = new ArrayList<>();
        for (Path file : files) {
            Holds ofIncarnation = new Holds(History.incarnation(file));
            if (Files.exists(file)) {
                for (String line : LineFile.read(file)) {
                    ofIncarnation.read(line, file);
                }
            }
            found.addAll(ofIncarnation.all);
        }
        return found;
    }

    private void read(String line, Path file) throws IOException {
        String[] fields = line.split(" ", -1);
        if (!fields[0].equals(HistoryFile.LOCK)) {
            return;
        }
        try {
            add(fields);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(
                    "the history in " + file + " cannot be believed (" + e.getMessage() + "): " + line, e);
        }
    }

    private void add(String[] fields) {
        String lock = fields[1];
        String key = lock + " " + fields[2];
        long number = Long.parseLong(fields[4]);
        if (fields[3].equals(HistoryFile.GRANTED)) {
            places.put(key, all.size());
            all.add(Hold.granted(
                    incarnation + " " + fields[7],
                    lock,
                    Long.parseLong(fields[2]),
                    number,
                    Long.parseLong(fields[5]),
                    Long.parseLong(fields[6])));
            return;
        }
        Integer place = places.get(key);
        if (place == null) {
            throw new IllegalArgumentException(key + " was never granted");
        }
        Hold before = all.get(place);
        all.set(
                place,
                switch (fields[3]) {
                    case HistoryFile.STORED -> before.storing(number);
                    case HistoryFile.RELIED -> before.reliedOn(number);
                    case HistoryFile.RELEASED -> before.until(number);
                    default -> throw new IllegalArgumentException(fields[3]);
                });
    }
}

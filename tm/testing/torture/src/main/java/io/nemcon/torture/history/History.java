package io.nemcon.torture.history;

import io.nemcon.core.id.Gtrid;
import io.nemcon.harness.LineFile;
import io.nemcon.harness.ObservedOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All transactions whose end was requested by an app, each once. Immutable. */
public record History(List<Recorded> transactions) {

    private static final String[] TOLD_WORDS =
            Stream.of(ObservedOutcome.values()).map(HistoryFile::word).toArray(String[]::new);

    /** End of the name of each incarnation's file. */
    public static final String FILE_END = ".history";

    private static final int TOLD_FIELDS = 4;

    public History {
        transactions = List.copyOf(transactions);
    }

    /**
     * Reads the files of {@link HistoryFile}s. An incomplete last line is ignored, since a killed app was just writing
     * it; any other malformed line is an error.
     */
    public static History read(Collection<Path> files) throws IOException {
        Map<Gtrid, Recorded> found = new LinkedHashMap<>();
        for (Path file : files) {
            if (Files.exists(file)) {
                for (String line : LineFile.read(file)) {
                    add(found, line, file);
                }
            }
        }
        return new History(new ArrayList<>(found.values()));
    }

    public long count(ObservedOutcome told) {
        return transactions.stream().filter(one -> one.told() == told).count();
    }

    /** Returns, for each session there was, the beginning that the text of all its gtrids has in common. */
    public Set<String> sessionPrefixes() {
        return transactions.stream()
                .map(one -> one.gtrid().toString())
                .map(text -> text.substring(0, text.length() - Long.BYTES * 2))
                .collect(Collectors.toSet());
    }

    private static void add(Map<Gtrid, Recorded> found, String line, Path file) throws IOException {
        try {
            String[] fields = line.split(" ", -1);
            if (fields[0].equals(HistoryFile.LOCK)) {
                return; // these lines are read by {@link Holds}
            }
            Gtrid gtrid = Gtrid.parse(fields[1]);
            if (gtrid == null) {
                throw new IllegalArgumentException("no gtrid");
            }
            if (fields[0].equals(HistoryFile.INVOKE)) {
                put(
                        found,
                        new Recorded(
                                invocation(gtrid, fields),
                                incarnation(file),
                                ObservedOutcome.UNKNOWN,
                                Long.parseLong(fields[2]),
                                0,
                                ""));
            } else {
                Recorded before = found.get(gtrid);
                int word = Arrays.asList(TOLD_WORDS).indexOf(fields[0]);
                if (before == null || before.toldMs() != 0) {
                    throw new IllegalArgumentException("told of what was not asked");
                }
                found.put(
                        gtrid,
                        new Recorded(
                                before.invocation(),
                                before.incarnation(),
                                ObservedOutcome.values()[word],
                                before.endBeganMs(),
                                Long.parseLong(fields[2]),
                                line.split(" ", TOLD_FIELDS)[TOLD_FIELDS - 1]));
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(
                    "the history in " + file + " cannot be believed (" + e.getMessage() + "): " + line, e);
        }
    }

    static String incarnation(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.endsWith(FILE_END) ? name.substring(0, name.length() - FILE_END.length()) : name;
    }

    private static void put(Map<Gtrid, Recorded> found, Recorded one) {
        if (found.putIfAbsent(one.gtrid(), one) != null) {
            throw new IllegalArgumentException("a gtrid that was there before");
        }
    }

    private static Invocation invocation(Gtrid gtrid, String[] fields) {
        if (fields[3].equals(HistoryFile.TRANSFER)) {
            return Invocation.ofTransfer(gtrid);
        }
        if (!fields[3].equals(HistoryFile.LISTS)) {
            throw new IllegalArgumentException("neither a transfer nor lists");
        }
        List<ListOp> ops = new ArrayList<>();
        for (int i = 4; i < fields.length; i++) {
            if (!fields[i].isEmpty()) {
                ops.add(ListOp.parse(fields[i]));
            }
        }
        return Invocation.ofLists(gtrid, ops);
    }
}

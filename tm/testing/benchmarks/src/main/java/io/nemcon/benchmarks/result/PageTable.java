package io.nemcon.benchmarks.result;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A table as the page has it, so that new results can replace a part of it. Immutable.
 *
 * @param lines the cells of each line, by their headings
 */
record PageTable(List<Heading> headings, List<Map<String, String>> lines) {

    record Heading(String text, boolean isNumber) {}

    private static final PageTable EMPTY = new PageTable(List.of(), List.of());

    static PageTable of(FigureTable<?> table) {
        return table.rows().isEmpty() ? EMPTY : parse(String.join("\n", table.inMarkdown()));
    }

    /** Reads the first table in this Markdown. The result has no lines if there is none. */
    static PageTable parse(String markdown) {
        List<List<String>> cells = markdown.lines()
                .dropWhile(line -> !line.startsWith("|"))
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> Arrays.stream(line.substring(1).split("\\|"))
                        .map(String::strip)
                        .toList())
                .toList();
        if (cells.isEmpty()) {
            return EMPTY;
        }
        List<Heading> headings = new ArrayList<>();
        for (int i = 0; i < cells.get(0).size(); i++) {
            headings.add(new Heading(cells.get(0).get(i), cells.get(1).get(i).endsWith(":")));
        }
        List<Map<String, String>> lines = new ArrayList<>();
        for (List<String> ofLine : cells.subList(2, cells.size())) {
            Map<String, String> line = new HashMap<>();
            for (int i = 0; i < headings.size(); i++) {
                line.put(headings.get(i).text(), ofLine.get(i));
            }
            lines.add(line);
        }
        return new PageTable(headings, lines);
    }

    /**
     * Replaces the entries that the newer table has, and keeps the others.
     *
     * @param keyColumns the number of columns, from the first on, that identify an entry
     */
    PageTable withEntriesOf(PageTable newer, int keyColumns) {
        Map<String, List<Map<String, String>>> entries = entries(keyColumns);
        entries.putAll(newer.entries(keyColumns));
        return new PageTable(
                headingsWith(newer),
                entries.values().stream().flatMap(List::stream).toList());
    }

    /** Replaces the cells that the newer table has a figure for. The first column identifies a line. */
    PageTable withCellsOf(PageTable newer) {
        Map<String, Map<String, String>> merged = new LinkedHashMap<>();
        for (PageTable table : List.of(this, newer)) {
            for (Map<String, String> line : table.lines) {
                Map<String, String> cells = new HashMap<>(line);
                cells.values().removeIf(FigureTable.NONE::equals);
                merged.computeIfAbsent(table.key(line, 1), key -> new HashMap<>())
                        .putAll(cells);
            }
        }
        return new PageTable(headingsWith(newer), List.copyOf(merged.values()));
    }

    /** Returns the keys of the entries that the newer table lacks. */
    List<String> entriesMissingIn(PageTable newer, int keyColumns) {
        List<String> missing = new ArrayList<>(entries(keyColumns).keySet());
        missing.removeAll(newer.entries(keyColumns).keySet());
        return missing;
    }

    /** An entry is a line, and the lines after it whose first cell is empty. */
    private Map<String, List<Map<String, String>>> entries(int keyColumns) {
        Map<String, List<Map<String, String>>> entries = new LinkedHashMap<>();
        String key = "";
        for (Map<String, String> line : lines) {
            if (!key(line, 1).isEmpty()) {
                key = key(line, keyColumns);
            }
            entries.computeIfAbsent(key, absent -> new ArrayList<>()).add(line);
        }
        return entries;
    }

    private String key(Map<String, String> line, int keyColumns) {
        return String.join(
                "; ",
                headings.stream()
                        .limit(keyColumns)
                        .map(heading -> line.getOrDefault(heading.text(), ""))
                        .toList());
    }

    private List<Heading> headingsWith(PageTable newer) {
        return Stream.concat(headings.stream(), newer.headings.stream())
                .distinct()
                .toList();
    }

    PageTable sorted(Comparator<Map<String, String>> order) {
        return new PageTable(headings, lines.stream().sorted(order).toList());
    }

    List<String> inMarkdown() {
        if (lines.isEmpty()) {
            return List.of();
        }
        List<FigureTable.Column<Map<String, String>>> columns = headings.stream()
                .map(heading -> new FigureTable.Column<Map<String, String>>(
                        heading.text(), heading.isNumber(), line -> line.get(heading.text())))
                .toList();
        return new FigureTable<>(columns, lines).inMarkdown();
    }
}

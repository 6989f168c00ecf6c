package io.nemcon.torture.matrix;

import java.util.List;

/**
 * Result of one cell. Immutable.
 *
 * @param cell its name, by which people choose it
 * @param reached whether the point was passed
 * @param faults violations, each with what was expected; empty if there were none
 */
public record CellResult(String cell, boolean reached, List<String> faults, long millis) {

    public CellResult {
        faults = List.copyOf(faults);
    }

    public boolean ok() {
        return reached && faults.isEmpty();
    }
}

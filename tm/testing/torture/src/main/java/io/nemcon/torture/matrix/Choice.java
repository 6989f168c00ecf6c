package io.nemcon.torture.matrix;

import io.nemcon.client.DecidedBy;
import io.nemcon.torture.point.Action;
import io.nemcon.xa.spi.Mode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Selects the cells to run. The same seed always selects the same ones. Immutable.
 *
 * @param pattern matched anywhere in the cells' names
 * @param oneIn selects one in this many of those
 * @param pausesMax most pauses among those, since each takes ten seconds
 */
public record Choice(Pattern pattern, int oneIn, long seed, int pausesMax) {

    /**
     * Returns the cells in an order in which few processes have to be ended only to change the active agent, or who
     * decides. Those that leave an open incident come last.
     *
     * @param mode how the databases take part
     * @param decidedBy who may decide the apps' transactions
     */
    public List<Cell> cells(Mode mode, Set<DecidedBy> decidedBy) {
        return among(Ways.cells(mode, decidedBy));
    }

    /** Selects among these cells, and returns them in the same order as {@link #cells}. */
    public List<Cell> among(List<Cell> all) {
        List<Cell> matching = new ArrayList<>(
                all.stream().filter(cell -> pattern.matcher(cell.name()).find()).toList());
        List<Cell> chosen = matching;
        if (oneIn > 1) {
            Collections.shuffle(matching, new Random(seed));
            chosen = new ArrayList<>(matching.subList(0, (matching.size() + oneIn - 1) / oneIn));
        }
        List<Cell> pauses = chosen.stream()
                .filter(cell -> cell.action() == Action.PAUSE)
                .skip(pausesMax)
                .toList();
        chosen.removeAll(pauses);
        chosen.sort(Comparator.comparing(cell -> cell.role().decidedBy(), Comparator.reverseOrder()));
        List<Cell> last =
                chosen.stream().filter(cell -> Ways.of(cell) == Way.BY_HAND).toList();
        chosen.removeAll(last);
        chosen.addAll(last);
        return chosen;
    }
}

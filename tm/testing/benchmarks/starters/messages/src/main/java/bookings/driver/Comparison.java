package bookings.driver;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.util.FileSystemUtils;

/** Measures the three applications in alternating rounds, and prints Nemcon's ratio to the faster of the other two. */
public final class Comparison {

    private static final int WARM_UP_MESSAGES = 1_000;
    private static final int WARM_UP_THREADS = 8;
    private static final int MESSAGES_PER_THREAD_MIN = 25;

    private Comparison() {}

    /** Takes the folder of the starters, the rounds, the seconds of a turn, and the numbers of threads. */
    public static void main(String[] arguments) throws Exception {
        LoggingSystem.get(Comparison.class.getClassLoader()).setLogLevel("ROOT", LogLevel.ERROR);
        Path starters = Path.of(arguments[0]).toAbsolutePath();
        Path folder = Files.createTempDirectory("bookings");
        try (Servers servers = new Servers(folder.resolve("broker"));
                Contestant nemcon = new Contestant("nemcon", starters, servers, folder.resolve("nemcon"));
                Contestant atomikos = new Contestant("atomikos", starters, servers, folder.resolve("atomikos"));
                Contestant narayana = new Contestant("narayana", starters, servers, folder.resolve("narayana"))) {
            List<Contestant> all = List.of(nemcon, atomikos, narayana);
            for (Contestant one : all) {
                one.warmUp(WARM_UP_MESSAGES, WARM_UP_THREADS);
            }
            for (String threads : arguments[3].split(",")) {
                compare(all, Integer.parseInt(arguments[1]), Integer.parseInt(arguments[2]), Integer.parseInt(threads));
            }
        }
        FileSystemUtils.deleteRecursively(folder); // after a failure it stays, with the logs
        System.exit(0);
    }

    private static void compare(List<Contestant> all, int rounds, int seconds, int threads) throws Exception {
        int messages = MESSAGES_PER_THREAD_MIN * (threads + 1);
        double[][] rates = new double[all.size()][rounds];
        double[] ratios = new double[rounds];
        for (int round = 0; round < rounds; round++) {
            if (round > 0) { // all get the same number, for which the slowest needs about the given time
                double slowest = Math.min(rates[0][round - 1], Math.min(rates[1][round - 1], rates[2][round - 1]));
                messages = Math.max(MESSAGES_PER_THREAD_MIN * (threads + 1), (int) (slowest * seconds));
            }
            for (int turn = 0; turn < all.size(); turn++) {
                int next = (round + turn) % all.size();
                rates[next][round] = all.get(next).measure(messages, threads);
            }
            ratios[round] = rates[0][round] / Math.max(rates[1][round], rates[2][round]);
        }
        StringBuilder line = new StringBuilder("threads " + threads + ", messages a second:");
        for (int i = 0; i < all.size(); i++) {
            line.append(String.format(Locale.ROOT, " %s %.0f,", all.get(i).name, median(rates[i])));
        }
        Arrays.sort(ratios);
        System.out.printf(
                Locale.ROOT,
                "%s ratio to the faster peer %.2f (%.2f-%.2f)%n",
                line,
                median(ratios),
                ratios[0],
                ratios[rounds - 1]);
    }

    private static double median(double[] values) {
        double[] sorted = Arrays.stream(values).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}

package io.nemcon.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.nemcon.programs.Program.Stack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A program does with the starter what it does without it, until it reaches a {@link Difference}.
 *
 * <p>The system property {@code nemcon.seed} is the first seed, or {@code fresh}, and {@code nemcon.programs} is the number
 * of programs for each stack. {@code nemcon.stacks} selects stacks by a regular expression. {@code nemcon.traces=true} prints their exceptions, and {@code nemcon.log} sets a log level.
 */
class GeneratedProgramsIT {

    private static final int PROGRAMS = Integer.getInteger("nemcon.programs", 250);
    private static final int REPORTS_MAX = Integer.getInteger("nemcon.reports", 5);
    private static final Path MANUAL = Path.of("../../../../docs/guides/spring-boot.md");

    private static Servers servers;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        servers = new Servers(folder);
    }

    @AfterAll
    static void stop() throws Exception {
        servers.close();
    }

    private static long firstSeed() {
        String seed = System.getProperty("nemcon.seed", "1");
        return seed.equals("fresh") ? new SplittableRandom().nextLong(1L << 40) : Long.parseLong(seed);
    }

    static Stream<Stack> stacks() {
        return Stream.of(Stack.values())
                .filter(stack -> stack.name().matches(System.getProperty("nemcon.stacks", ".*")));
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void aProgramDoesWhatItDoesWithoutTheStarter(Stack stack) throws Exception {
        long first = firstSeed();
        List<String> reports = new ArrayList<>();
        Map<Difference, Integer> reached = new EnumMap<>(Difference.class);
        int comparedToTheEnd = 0;
        try (Site without = new Site(servers, stack, false);
                Site with = new Site(servers, stack, true)) {
            for (long seed = first; seed < first + PROGRAMS && reports.size() < REPORTS_MAX; seed++) {
                Program program = Generator.draw(stack, seed);
                Observation expected = without.run(program);
                Observation actual = with.run(program);
                String fault = faultOf(expected, actual);
                if (fault != null) {
                    reports.add("%n-Dnemcon.seed=%d: %s%n%swithout %s%nwith    %s%n"
                            .formatted(seed, fault, program, expected, actual));
                }
                expected.reached.forEach(difference -> reached.merge(difference, 1, Integer::sum));
                comparedToTheEnd += expected.end == null ? 1 : 0;
            }
        }
        System.out.printf(
                "%s from seed %d: %d of %d programs compared to their end; %s%n",
                stack, first, comparedToTheEnd, PROGRAMS, reached);
        assertThat(String.join("", reports)).isEmpty();
        assertThat(comparedToTheEnd)
                .as("programs that were compared to their end")
                .isGreaterThanOrEqualTo(PROGRAMS / 3);
    }

    /** Returns null if the two runs agree. */
    private static String faultOf(Observation expected, Observation actual) {
        if (!actual.faults.isEmpty() || !expected.faults.isEmpty()) {
            return actual.faults + ", and without the starter " + expected.faults;
        } else if (!actual.events.equals(expected.events) || actual.end != expected.end) {
            return "the events differ";
        } else if (expected.isCacheRight && !actual.isCacheRight) {
            return "MyBatis's cache differs from the database";
        } else if (expected.end == null && !actual.lateEvents.equals(expected.lateEvents)) {
            return "the callbacks after the transaction differ";
        } else if (expected.end == null) {
            return actual.rows.equals(expected.rows) ? null : "the rows differ";
        }
        boolean hasCommitted = actual.stampsAtEnd.stream()
                .anyMatch(stamp -> actual.rows.stream().anyMatch(row -> row.endsWith("=" + stamp)));
        return switch (expected.end.effect) {
            case ROLLS_BACK -> hasCommitted ? "a part of the transaction is committed" : null;
            case REFUSED -> actual.wasRefused ? null : "the step is not refused";
            case NONE, OTHER -> null;
        };
    }

    /** The system property {@code nemcon.rewrite=true} writes the table into the manual. */
    @Test
    void theManualListsTheseDifferences() throws IOException {
        String manual = Files.readString(MANUAL);
        int from = manual.indexOf("| situation | with Spring alone |");
        int to = manual.indexOf("\n\n", from) + 1;
        if (Boolean.getBoolean("nemcon.rewrite")) {
            Files.writeString(MANUAL, manual.substring(0, from) + Difference.table() + manual.substring(to));
        } else {
            assertThat(manual.substring(from, to)).isEqualTo(Difference.table());
        }
    }
}

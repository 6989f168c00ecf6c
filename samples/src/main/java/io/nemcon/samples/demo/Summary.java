package io.nemcon.samples.demo;

import io.nemcon.core.text.Durations;
import io.nemcon.samples.demo.bank.BankVerdict;
import io.nemcon.xa.spi.Mode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats the result for somebody who has read nothing about Nemcon. */
final class Summary {

    static final long FAILOVER_TARGET_MS = 1_000;
    static final long RESOLVE_TARGET_MS = 3_000;

    private final DemoResult result;
    private final BankVerdict verdict;

    Summary(DemoResult result) {
        this.result = result;
        this.verdict = result.verdict();
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add("");
        lines.add(row("Money", "%,d before, %,d after: %s", verdict.moneyBefore(), verdict.moneyAfter(), money()));
        lines.add(row(
                "Transfers",
                "%,d: %,d reported committed, %,d reported rolled back, %,d without an answer",
                verdict.transactions(),
                verdict.committed(),
                verdict.rolledBack(),
                verdict.unknown()));
        lines.add(row("", "%,d reported committed, but not in both databases", verdict.toldCommittedMissing()));
        lines.add(row("", "%,d reported rolled back, but in a database", verdict.toldRolledBackPresent()));
        lines.add(row("", "%,d in only one database", verdict.torn() + verdict.unasked()));
        lines.add(row("", "%,d %s branches left", verdict.inDoubtLeft(), result.voted()));
        if (result.mode() == Mode.UNDO) {
            String free = "every account can be changed again";
            lines.add(row("", "%s", result.guarded().isEmpty() ? free : "STILL LOCKED: " + result.guarded()));
        }
        result.leaderKills().forEach(kill -> lines.add(row("Leader", "%s killed%s", kill.node(), failover())));
        result.appKills().forEach(kill -> lines.add(appKilled(kill)));
        lines.add(row(
                "Speed",
                "%,.0f commits/s; a transfer took %,.1f ms (median), %,.1f ms (99th percentile)",
                result.throughput(),
                result.percentileMs(0.5),
                result.percentileMs(0.99)));
        lines.add("");
        lines.add(
                result.ok()
                        ? "OK: every transfer is in both databases or in none, as reported to its application."
                        : notOk());
        return lines;
    }

    private String money() {
        long difference = verdict.moneyAfter() - verdict.moneyBefore();
        if (difference == 0) {
            return "none lost, none created";
        }
        return String.format(Locale.ROOT, "%,d %s", Math.abs(difference), difference < 0 ? "LOST" : "CREATED");
    }

    private String failover() {
        if (result.failoverMs().isEmpty()) {
            return "; no commit was acknowledged after that";
        }
        long ms = result.failoverMs().get(0);
        return "; next commit acknowledged after " + Durations.exact(ms) + " (" + target(ms, FAILOVER_TARGET_MS) + ")";
    }

    private String appKilled(AppKill kill) {
        String resolved = kill.resolveMs().isEmpty()
                ? "its " + result.voted() + " branches were not recovered in time"
                : String.format(
                        Locale.ROOT,
                        "no %s branch left after %s (%s)",
                        result.voted(),
                        Durations.exact(kill.resolveMs().getAsLong()),
                        target(kill.resolveMs().getAsLong(), RESOLVE_TARGET_MS));
        return row("App", "%s killed during %,d transfers; %s", kill.app(), kill.unanswered(), resolved);
    }

    private static String target(long ms, long belowMs) {
        return "target: below " + Durations.exact(belowMs) + (ms < belowMs ? "" : ", MISSED");
    }

    private String notOk() {
        return result.faults().stream().collect(Collectors.joining("; ", "NOT OK: ", "."));
    }

    private static String row(String title, String format, Object... values) {
        return String.format(Locale.ROOT, "%-11s", title) + String.format(Locale.ROOT, format, values);
    }
}

package io.nemcon.cli.doctor;

import io.nemcon.admin.group.JsonSchemas;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.diagnosis.Diagnosis;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.diagnosis.Finding.Verdict;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Formats a diagnosis, as a table for people or as JSON for programs. */
final class DiagnosisReport {

    private static final int WIDTH = 100;
    private static final String INDENT = " ".repeat(40);

    private DiagnosisReport() {}

    static void table(Diagnosis diagnosis, PrintWriter out) {
        for (Finding one : diagnosis.findings()) {
            out.printf("%-8s %-30s %s%n", mark(one.verdict()), one.check(), wrapped(one.words()));
            if (!one.mend().isEmpty()) {
                out.printf("%-8s %-30s %s%n", "", "", wrapped("fix: " + one.mend()));
            }
            RiskKind risk = one.risk();
            if (risk != null) {
                out.printf("%-8s %-30s %s%n", "", "", (risk.isNote() ? "note: " : "risk: ") + risk.id());
            }
        }
        out.println();
        out.printf(
                "%s%s%n%s: %s (%s)%n",
                diagnosis.facts().server().isEmpty() ? "" : diagnosis.facts().server() + ", ",
                diagnosis.facts().driver().isEmpty()
                        ? "unknown driver"
                        : diagnosis.facts().driver(),
                conclusion(diagnosis),
                diagnosis.mode().label() + " (" + diagnosis.mode().meaning() + ")",
                Durations.rounded(diagnosis.took().toMillis()));
    }

    private static String conclusion(Diagnosis diagnosis) {
        if (!diagnosis.facts().answered()) {
            return "no connection to the database; expected commit mode";
        }
        if (diagnosis.fit()) {
            List<String> skipped = skippedChecks(diagnosis);
            return skipped.isEmpty()
                    ? "ready to take part in transactions; commit mode"
                    : "no problem found, but " + Plurals.count(skipped.size(), "check was", "checks were")
                            + " skipped (" + String.join(", ", skipped) + "); commit mode";
        }
        return diagnosis.findings().stream().anyMatch(Finding::unableToPrepare)
                ? "not ready: fix the problems above; commit mode that works without the fixes"
                : "not ready: fix the problems above; commit mode after the fixes";
    }

    private static List<String> skippedChecks(Diagnosis diagnosis) {
        return diagnosis.with(Verdict.SKIPPED).stream().map(Finding::check).toList();
    }

    private static String mark(Verdict verdict) {
        return verdict == Verdict.OK ? "ok" : verdict.toString();
    }

    /** Wraps a text at blanks to the width of its column. */
    private static String wrapped(String message) {
        StringBuilder text = new StringBuilder();
        int column = 0;
        for (String word : message.split(" ", -1)) {
            if (column > 0 && column + word.length() + 1 > WIDTH - INDENT.length()) {
                text.append(System.lineSeparator()).append(INDENT);
                column = 0;
            } else if (column > 0) {
                text.append(' ');
                column++;
            }
            text.append(word);
            column += word.length();
        }
        return text.toString();
    }

    public record Json(
            String resource,
            String server,
            String driver,
            boolean answered,
            boolean fit,
            int skipped,
            String mode,
            long tookMs,
            List<FindingJson> findings) {}

    public record FindingJson(
            String check,
            String verdict,
            String words,
            String mend,
            @JsonSchemas.Optional @Nullable String risk) {}

    static Json json(Diagnosis diagnosis) {
        return new Json(
                diagnosis.resource(),
                diagnosis.facts().server(),
                diagnosis.facts().driver(),
                diagnosis.facts().answered(),
                diagnosis.fit(),
                skippedChecks(diagnosis).size(),
                diagnosis.mode().label(),
                diagnosis.took().toMillis(),
                diagnosis.findings().stream().map(DiagnosisReport::json).toList());
    }

    private static FindingJson json(Finding one) {
        RiskKind risk = one.risk();
        String verdict = one.verdict().toString().toLowerCase(Locale.ROOT);
        return new FindingJson(one.check(), verdict, one.words(), one.mend(), risk == null ? null : risk.id());
    }
}

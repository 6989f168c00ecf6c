package io.nemcon.cli.doctor;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.client.risk.RiskKind;
import io.nemcon.core.text.Durations;
import io.nemcon.core.text.Plurals;
import io.nemcon.xa.diagnosis.Diagnosis;
import io.nemcon.xa.diagnosis.Finding;
import io.nemcon.xa.diagnosis.Finding.Verdict;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Locale;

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

    static String json(Diagnosis diagnosis) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField("resource", diagnosis.resource());
            json.writeStringField("server", diagnosis.facts().server());
            json.writeStringField("driver", diagnosis.facts().driver());
            json.writeBooleanField("answered", diagnosis.facts().answered());
            json.writeBooleanField("fit", diagnosis.fit());
            json.writeNumberField("skipped", skippedChecks(diagnosis).size());
            json.writeStringField("mode", diagnosis.mode().label());
            json.writeNumberField("tookMs", diagnosis.took().toMillis());
            json.writeArrayFieldStart("findings");
            for (Finding one : diagnosis.findings()) {
                json.writeStartObject();
                json.writeStringField("check", one.check());
                json.writeStringField("verdict", one.verdict().toString().toLowerCase(Locale.ROOT));
                json.writeStringField("words", one.words());
                json.writeStringField("mend", one.mend());
                RiskKind risk = one.risk();
                if (risk != null) {
                    json.writeStringField("risk", risk.id());
                }
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        }
        return text.toString();
    }
}

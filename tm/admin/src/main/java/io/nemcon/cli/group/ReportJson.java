package io.nemcon.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.node.recent.AgentReport;
import io.nemcon.node.recent.ReportHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes what agents have told in JSON, as nodes and agents answer it; {@code agent-report.json} and {@code
 * report-history.json} are the schemas.
 */
public final class ReportJson {

    private static final Map<String, String> SCHEMAS =
            Map.of("AgentReport", "agent-report.json", "ReportHistory", "report-history.json");

    private ReportJson() {}

    /** Replaces the empty schemas {@code AgentReport} and {@code ReportHistory} in a description of an API. */
    public static String described(String openApi) {
        String text = openApi;
        for (Map.Entry<String, String> schema : SCHEMAS.entrySet()) {
            String name = '"' + schema.getKey() + "\": ";
            text = text.replace(name + "{}", name + read(schema.getValue()));
        }
        return text;
    }

    private static String read(String file) {
        try (var schema = ReportJson.class.getResourceAsStream(file)) {
            if (schema == null) {
                throw new IllegalStateException(file + " is not beside " + ReportJson.class.getName());
            }
            return new String(schema.readAllBytes(), StandardCharsets.UTF_8).strip();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Writes the field {@code report}. */
    public static void field(JsonGenerator json, @Nullable AgentReport report) throws IOException {
        if (report == null) {
            json.writeNullField("report");
            return;
        }
        json.writeObjectFieldStart("report");
        fields(json, report, System.currentTimeMillis() - report.agoMs());
        json.writeEndObject();
    }

    private static void fields(JsonGenerator json, AgentReport report, long atMs) throws IOException {
        JsonText.moment(json, "at", atMs);
        JsonText.number(json, "prepared", known(report.prepared()));
        JsonText.number(json, "preparedLimit", known(report.preparedLimit()));
        before(json, "oldestPreparedSince", atMs, report.oldestPreparedMs());
        AgentReport.Undo undo = report.undo();
        if (undo == null) {
            json.writeNullField("undo");
        } else {
            json.writeObjectFieldStart("undo");
            json.writeNumberField("undecided", undo.undecided());
            long oldestMs = undo.undecided() == 0 ? AgentReport.NONE : undo.oldestUndecidedMs();
            before(json, "oldestUndecidedSince", atMs, oldestMs);
            json.writeNumberField("unclean", undo.unclean());
            json.writeEndObject();
        }
        before(json, "redoCopiedAt", atMs, report.redoBehindMs());
        json.writeNumberField("committed", report.committed());
        json.writeNumberField("rolledBack", report.rolledBack());
        JsonText.list(json, "faults", report.faults(), JsonGenerator::writeString);
    }

    /** Writes the field {@code history}. */
    static void history(JsonGenerator json, ReportHistory history) throws IOException {
        long nowMs = System.currentTimeMillis();
        json.writeObjectFieldStart("history");
        JsonText.moment(json, "since", nowMs - history.keptMs());
        JsonText.list(json, "points", history.points(), (to, point) -> {
            to.writeStartObject();
            JsonText.moment(to, "at", nowMs - point.agoMs());
            JsonText.number(to, "prepared", known(point.prepared()));
            JsonText.number(to, "undecided", known(point.undecided()));
            JsonText.number(to, "unclean", known(point.unclean()));
            JsonText.number(to, "redoBehindMs", known(point.redoBehindMs()));
            to.writeEndObject();
        });
        json.writeEndObject();
    }

    private static @Nullable Long known(long number) {
        return number == AgentReport.NONE ? null : number;
    }

    private static void before(JsonGenerator json, String name, long atMs, long ageMs) throws IOException {
        JsonText.moment(json, name, ageMs == AgentReport.NONE ? 0 : atMs - ageMs);
    }
}

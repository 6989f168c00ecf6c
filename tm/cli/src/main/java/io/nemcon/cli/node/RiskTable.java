package io.nemcon.cli.node;

import io.nemcon.admin.group.ActivityJson.Application;
import io.nemcon.admin.group.ActivityJson.ApplicationRisk;
import io.nemcon.cli.operator.Table;
import io.nemcon.core.text.Plurals;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Prints the risks of applications, the most urgent first. Processes with the same name and risk share a row. */
final class RiskTable {

    /** Limit of printed rows. */
    static final int ROWS_MAX = 40;

    private enum Urgency {
        NEEDS_ATTENTION,
        UNKNOWN,
        NONE
    }

    private record Row(Urgency urgency, String application, String status, String risk) {}

    private RiskTable() {}

    static void print(List<Application> applications, PrintWriter out) {
        Map<Row, Integer> processes = new LinkedHashMap<>();
        applications.forEach(one -> rowsOf(one).forEach(row -> processes.merge(row, 1, Integer::sum)));
        Table table = new Table("APPLICATION", "PROCESSES", "STATUS", "RISK").limit("APPLICATION", 30);
        processes.keySet().stream()
                .sorted(Comparator.comparing(Row::urgency).thenComparing(Row::application))
                .limit(ROWS_MAX)
                .forEach(row -> table.row(row.application, String.valueOf(processes.get(row)), row.status, row.risk));
        table.print(out);
        if (processes.size() > ROWS_MAX) {
            out.println("and " + Plurals.count(processes.size() - ROWS_MAX, "more row") + "; see --output json");
        }
        applications.stream()
                .flatMap(one -> Objects.requireNonNullElse(one.risks(), List.<ApplicationRisk>of()).stream())
                .filter(risk -> urgencyOf(risk) == Urgency.NEEDS_ATTENTION && risk.consequence() != null)
                .map(risk -> risk.id() + ": " + risk.consequence() + " " + risk.remedy())
                .distinct()
                .forEach(out::println);
    }

    private static List<Row> rowsOf(Application application) {
        String name = application.name();
        List<ApplicationRisk> risks = application.risks();
        if (risks == null) {
            return List.of(new Row(Urgency.UNKNOWN, name, "-", "not reported"));
        }
        List<Row> rows = new ArrayList<>();
        for (ApplicationRisk risk : risks) {
            String key = risk.subject() == null ? risk.id() : risk.id() + ":" + risk.subject();
            rows.add(new Row(urgencyOf(risk), name, risk.status(), key));
        }
        if (application.risksOmitted() > 0) {
            Urgency atMost = rows.isEmpty() ? Urgency.UNKNOWN : rows.get(rows.size() - 1).urgency;
            rows.add(new Row(atMost, name, "-", "and " + Plurals.count(application.risksOmitted(), "more risk")));
        }
        return rows.isEmpty() ? List.of(new Row(Urgency.NONE, name, "-", "no risks found")) : rows;
    }

    private static Urgency urgencyOf(ApplicationRisk risk) {
        return switch (risk.status()) {
            case "accepted" -> Urgency.NONE;
            case "not-checked", "note" -> Urgency.UNKNOWN;
            default -> Urgency.NEEDS_ATTENTION;
        };
    }
}

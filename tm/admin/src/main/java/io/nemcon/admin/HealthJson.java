package io.nemcon.admin;

import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonText;
import io.nemcon.node.health.Area;
import io.nemcon.node.health.Problem;
import io.nemcon.node.health.Rule;
import io.nemcon.node.health.Severity;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The problems of a group, as {@link JsonText} writes them. */
public final class HealthJson {

    /** Problems that are listed. */
    static final int PROBLEMS_MAX = 1_000;

    private HealthJson() {}

    public record GroupHealth(
            @Doc("The severity of the worst problem; null if there is none.") @Nullable
            Severity severity,

            int problemCount,

            @Doc("The worst 1,000 problems, the worst first.")
            List<GroupProblem> problems,

            @Doc("The areas that were checked. Without a leader, that is only the cluster.")
            List<AreaHealth> areas,

            @Doc("The databases that refuse new work, because they were restored or their undo log is damaged.")
            List<String> refusingWork) {

        static GroupHealth of(HealthReport report) {
            List<Problem> all = report.problems();
            return new GroupHealth(
                    all.isEmpty() ? null : all.getFirst().severity(),
                    all.size(),
                    all.stream().limit(PROBLEMS_MAX).map(GroupProblem::of).toList(),
                    report.areas().entrySet().stream()
                            .map(area ->
                                    new AreaHealth(area.getKey(), report.severityOf(area.getKey()), area.getValue()))
                            .toList(),
                    report.refusingWork());
        }
    }

    public record GroupProblem(
            @Doc("The rule that has found it. Later releases may add rules.")
            Rule rule,

            Severity severity,
            Area area,

            @Doc("The node, database, lock, service or incident; null if the problem is about several.") @Nullable
            String subject,

            @Doc("The database that it is in.") @Nullable String resource,
            String summary,
            String detail,

            @Doc("When it began; null if the group does not know.") @Nullable
            Instant since,

            String affects,
            String advice) {

        static GroupProblem of(Problem problem) {
            return new GroupProblem(
                    problem.rule(),
                    problem.severity(),
                    problem.rule().area(),
                    JsonText.nullIfEmpty(problem.subject()),
                    JsonText.nullIfEmpty(problem.database()),
                    problem.summary(),
                    problem.detail(),
                    JsonText.time(problem.sinceMs()),
                    problem.affects(),
                    problem.advice());
        }
    }

    public record AreaHealth(
            Area area,

            @Doc("The severity of the worst problem or incident about it; null if there is none.") @Nullable
            Severity severity,

            String summary) {}
}

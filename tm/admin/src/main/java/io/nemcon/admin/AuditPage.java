package io.nemcon.admin;

import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.ExitCodes;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.JsonSchemas.Doc;
import io.nemcon.admin.group.JsonSchemas.Inline;
import io.nemcon.admin.group.LedgerRefusals;
import io.nemcon.admin.group.Page;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import java.time.Instant;
import java.util.List;

/**
 * A page of the audit, the newest rows first. The command line and the HTTP port share it.
 *
 * @param kept whether the group keeps an audit yet
 */
public record AuditPage(boolean kept, Page<Answer.AuditRow> page) {

    /**
     * Asks the group for a page.
     *
     * @param who part of a person's name; empty for everybody
     * @param what first words of a command; empty for all
     * @param sinceMs milliseconds since 1970; 0 for all
     * @param after {@link Page#next} of the page before; 0 for the first page
     * @throws IllegalArgumentException if the group can't be asked that
     */
    public static AuditPage ask(GroupClient client, String who, String what, long sinceMs, long after, int limit)
            throws AskFailedException, InterruptedException {
        Query query = new Query.Audit(after, limit, who, what, sinceMs);
        Answer.Audit answer;
        try {
            answer = client.query(query, Answer.Audit.class);
        } catch (AskFailedException failed) {
            throw failed.exitCode() == ExitCodes.FAILED
                            && !String.valueOf(failed.getMessage()).contains("permission denied")
                    ? new AskFailedException(
                            ExitCodes.FAILED,
                            "the audit log can't be read (nodes with ledger version 1 do not have one): "
                                    + failed.getMessage())
                    : failed;
        }
        List<Answer.AuditRow> rows = answer.rows();
        String next = answer.more() ? String.valueOf(rows.get(rows.size() - 1).row()) : null;
        return new AuditPage(
                answer.kept(), Page.of(rows, next, AuditRow::of, (all, more) -> new Audit(answer.kept(), all, more)));
    }

    public Record json() {
        return page.json();
    }

    public record Audit(
            @Doc("False until all nodes support ledger version 5. Until then nothing is recorded.")
            boolean kept,

            List<AuditRow> audit,
            @Inline Page.More more) {}

    public record AuditRow(
            long row,
            Instant at,
            Instant lastAt,

            @Doc("How often the same action was repeated between 'at' and 'lastAt'.")
            int times,

            String who,

            @Doc("The command, such as 'tx resolve commit'.")
            String what,

            @Doc("The target of the command, such as a transaction or a lock.")
            String subject,

            String reason,
            @Doc("False if it was refused, or failed.") boolean done,
            @Doc("The result of the command.") String outcome) {
        static AuditRow of(Answer.AuditRow row) {
            return new AuditRow(
                    row.row(),
                    Instant.ofEpochMilli(row.atMs()),
                    Instant.ofEpochMilli(row.lastMs()),
                    row.times(),
                    row.who(),
                    row.what(),
                    row.subject(),
                    row.why(),
                    row.done(),
                    LedgerRefusals.forDisplay(row.outcome()));
        }
    }
}

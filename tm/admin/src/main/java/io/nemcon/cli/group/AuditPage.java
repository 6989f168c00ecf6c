package io.nemcon.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Answer.AuditRow;
import io.nemcon.core.protocol.Query;
import java.io.IOException;
import java.util.List;

/**
 * A page of the audit, the newest rows first. The command line and the HTTP port share it.
 *
 * @param kept whether the group keeps an audit yet
 */
public record AuditPage(boolean kept, Page<AuditRow> page) {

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
                    ? new AskFailedException(
                            ExitCodes.FAILED,
                            "the audit can't be read; nodes of the first release keep none: " + failed.getMessage())
                    : failed;
        }
        List<AuditRow> rows = answer.rows();
        String next = answer.more() ? String.valueOf(rows.get(rows.size() - 1).row()) : null;
        return new AuditPage(answer.kept(), new Page<>("audit", rows, next, AuditPage::row));
    }

    public void fields(JsonGenerator json) throws IOException {
        json.writeBooleanField("kept", kept);
        page.fields(json);
    }

    private static void row(JsonGenerator json, AuditRow row) throws IOException {
        json.writeStartObject();
        json.writeNumberField("row", row.row());
        JsonText.moment(json, "at", row.atMs());
        JsonText.moment(json, "lastAt", row.lastMs());
        json.writeNumberField("times", row.times());
        json.writeStringField("who", row.who());
        json.writeStringField("what", row.what());
        json.writeStringField("subject", row.subject());
        json.writeStringField("reason", row.why());
        json.writeBooleanField("done", row.done());
        json.writeStringField("outcome", row.outcome());
        json.writeEndObject();
    }
}

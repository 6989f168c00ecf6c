package io.nemcon.cli.audit;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.admin.group.AskFailedException;
import io.nemcon.admin.group.GroupClient;
import io.nemcon.admin.group.JsonText;
import io.nemcon.admin.group.Page;
import io.nemcon.core.protocol.Answer.AuditRow;
import java.io.IOException;

/**
 * A page of the audit under its former name.
 *
 * @deprecated use {@link io.nemcon.admin.AuditPage}
 */
@Deprecated
public record AuditPage(boolean kept, Page<AuditRow> page) {

    public static AuditPage ask(GroupClient client, String who, String what, long sinceMs, long after, int limit)
            throws AskFailedException, InterruptedException {
        var found = io.nemcon.admin.AuditPage.ask(client, who, what, sinceMs, after, limit);
        return new AuditPage(found.kept(), found.page());
    }

    public void fields(JsonGenerator json) throws IOException {
        JsonText.writeFields(json, page.json());
    }
}

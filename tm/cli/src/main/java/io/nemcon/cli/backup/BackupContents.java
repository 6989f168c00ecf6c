package io.nemcon.cli.backup;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.admin.group.JsonText;
import io.nemcon.cli.operator.Details;
import io.nemcon.core.ledger.Ledger;
import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Query;
import io.nemcon.core.text.Plurals;
import io.nemcon.server.backup.BackupFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;

/**
 * Contents of a backup, for people.
 *
 * @param entryMs time of the newest entry of the log in it
 */
record BackupContents(Path file, BackupFile backup, int ledgerVersion, long entryMs, Answer.Status status) {

    /** @throws IOException if this release can't read its state */
    static BackupContents of(Path file, BackupFile backup) throws IOException {
        Ledger ledger = backup.ledger();
        if (ledger.group() == null) {
            throw new IOException("the backup was taken before the group was formed");
        }
        return new BackupContents(
                file, backup, ledger.version(), ledger.timeMs(), (Answer.Status) ledger.answer(new Query.Status()));
    }

    /** Origin of the backup, in a few words. */
    String origin() {
        return "entry " + status.index() + ", " + size(backup.state().length) + ", from " + backup.node();
    }

    static String size(long bytes) {
        if (bytes < 10_000) {
            return bytes + " bytes";
        }
        return bytes < 10_000_000 ? bytes / 1_000 + " kB" : bytes / 1_000_000 + " MB";
    }

    void print(Details out) {
        out.line("file", file.toString());
        out.line("group", status.group() + ", incarnation " + status.incarnation());
        out.line(
                "saved", Instant.ofEpochMilli(backup.savedMs()) + " from " + backup.node() + " by " + backup.release());
        out.line(
                "state",
                "after log entry " + status.index() + " of " + Instant.ofEpochMilli(entryMs) + ", "
                        + size(backup.state().length) + ", version " + ledgerVersion + " of the ledger");
        out.line(
                "holds",
                Plurals.count(status.committed(), "committed transaction", "committed transactions") + ", "
                        + status.transactionsUnfinished() + " unfinished, "
                        + Plurals.count(status.incidentsOpen(), "open incident", "open incidents") + ", "
                        + Plurals.count(status.sessionsAlive(), "session", "sessions") + ", "
                        + Plurals.count(status.resources().size(), "database", "databases"));
    }

    void fields(JsonGenerator json) throws IOException {
        json.writeStringField("file", file.toString());
        json.writeBooleanField("whole", true);
        json.writeStringField("damage", null);
        json.writeStringField("group", status.group().toString());
        json.writeNumberField("incarnation", status.incarnation());
        JsonText.moment(json, "savedAt", backup.savedMs());
        json.writeStringField("node", backup.node());
        json.writeStringField("release", backup.release());
        json.writeNumberField("entry", status.index());
        JsonText.moment(json, "entryAt", entryMs);
        json.writeNumberField("bytes", backup.state().length);
        json.writeNumberField("ledgerVersion", ledgerVersion);
        json.writeNumberField("committed", status.committed());
        json.writeNumberField("unfinished", status.transactionsUnfinished());
        json.writeNumberField("incidentsOpen", status.incidentsOpen());
        json.writeNumberField("sessions", status.sessionsAlive());
        JsonText.list(
                json,
                "resources",
                status.resources(),
                (to, one) -> to.writeString(one.resource().value()));
    }
}

package io.nemcon.cli.group;

import com.fasterxml.jackson.core.JsonGenerator;
import io.nemcon.core.protocol.LockAnswer.Claimant;
import io.nemcon.core.protocol.LockAnswer.LockInfo;
import io.nemcon.core.protocol.LockWant;
import io.nemcon.core.protocol.Topics;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes locks and elections as JSON. Fields may be added, but never removed or changed. */
public final class LockJson {

    private LockJson() {}

    public static void lock(JsonGenerator json, LockInfo lock) throws IOException {
        json.writeStartObject();
        fields(json, lock);
        json.writeEndObject();
    }

    public static void fields(JsonGenerator json, LockInfo lock) throws IOException {
        json.writeStringField("lock", lock.lock().value());
        if (lock.capacity() == LockWant.WHOLE) {
            json.writeNullField("permits");
        } else {
            json.writeNumberField("permits", lock.capacity());
        }
        json.writeNumberField("holderCount", lock.holderCount());
        JsonText.list(json, "holders", lock.holders(), LockJson::claimant);
        json.writeNumberField("waiterCount", lock.waiterCount());
        JsonText.list(json, "waiters", lock.waiters(), LockJson::claimant);
    }

    private static void claimant(JsonGenerator json, Claimant claimant) throws IOException {
        json.writeStartObject();
        json.writeStringField("session", claimant.session().toString());
        json.writeStringField("name", claimant.name());
        json.writeStringField("state", claimant.state().name());
        json.writeBooleanField("alone", claimant.permits() == LockWant.WHOLE);
        json.writeNumberField("permits", claimant.permits() == LockWant.WHOLE ? 1 : claimant.permits());
        json.writeNumberField("transaction", claimant.sequence());
        json.writeNumberField("token", claimant.token());
        json.writeNumberField("ageMs", claimant.ageMs());
        json.writeNumberField("leaseMs", claimant.ttlMs());
        json.writeStringField("note", claimant.note().isEmpty() ? null : claimant.note());
        json.writeEndObject();
    }

    static void election(JsonGenerator json, LockInfo row) throws IOException {
        Claimant leader = leader(row);
        json.writeStartObject();
        json.writeStringField("election", election(row));
        json.writeStringField("leader", leader == null ? null : leader.name());
        json.writeStringField("address", leader == null ? null : leader.note());
        json.writeNumberField("term", leader == null ? 0 : leader.token());
        json.writeNumberField("candidates", row.waiterCount());
        json.writeEndObject();
    }

    /** Returns who leads; null if nobody does. */
    public static @Nullable Claimant leader(LockInfo election) {
        return election.holders().isEmpty() ? null : election.holders().get(0);
    }

    /** Returns the election's name: a lock for one holder whose name begins with {@link Topics#ELECTIONS} is one. */
    public static String election(LockInfo lock) {
        return lock.lock().value().substring(Topics.ELECTIONS.length());
    }
}

package io.nemcon.core.ledger;

import io.nemcon.core.protocol.Answer;
import io.nemcon.core.protocol.Instance;
import io.nemcon.core.protocol.LockWant;
import java.util.List;
import java.util.Map;

/**
 * Estimates the bytes of heap that the elements of a ledger take, with their entries in indexes. No command's result
 * depends on these numbers, so they may change from release to release.
 */
public final class Footprint {

    /** An entry of a map or a set, with a small key and value. */
    static final int ENTRY = 150;

    /** A transaction that is not over, without its branches. */
    static final int TRANSACTION = 400;

    static final int BRANCH = 250;
    static final int RESOURCE = 1_000;

    /** A decision of an operator, or a record of the audit log, without its texts. */
    static final int RECORD = 500;

    private static final int SESSION = 1_000;
    private static final int CLAIM = 600;
    private static final int LOCK = 220;
    private static final int INSTANCE = 800;
    private static final int INCIDENT = 600;

    private Footprint() {}

    static long ofSession(String name) {
        return SESSION + ofText(name);
    }

    static long ofClaim(List<LockWant> wants, String note) {
        long bytes = CLAIM + ofText(note);
        for (LockWant want : wants) {
            bytes += LOCK + ofText(want.lock().value());
        }
        return bytes;
    }

    /** @param document empty unless the instance is a foreign one with a document */
    public static long ofInstance(Instance instance, String document) {
        long bytes = INSTANCE
                + ofText(instance.key().service().value())
                + ofText(instance.key().id());
        bytes += ofText(instance.address()) + ofText(instance.zone()) + ofText(document);
        for (String tag : instance.tags()) {
            bytes += ENTRY + ofText(tag);
        }
        for (Map.Entry<String, String> entry : instance.metadata().entrySet()) {
            bytes += ENTRY + ofText(entry.getKey()) + ofText(entry.getValue());
        }
        return bytes;
    }

    static long ofIncident(String branch, String evidence) {
        return INCIDENT + ofText(branch) + ofText(evidence);
    }

    static long ofIncident(Answer.IncidentInfo incident) {
        Answer.Closing closing = incident.closing();
        return ofIncident(incident.branch(), incident.evidence())
                + (closing == null ? 0 : ofText(closing.who()) + ofText(closing.why()));
    }

    /** Counts twice the most that the text takes in a snapshot, which is encoded in a buffer that grows by doubling. */
    static long ofText(String text) {
        long bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            bytes += text.charAt(i) < 0x80 ? 2 : 6;
        }
        return bytes;
    }
}

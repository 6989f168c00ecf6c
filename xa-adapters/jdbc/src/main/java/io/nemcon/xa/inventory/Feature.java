package io.nemcon.xa.inventory;

import java.util.Locale;

/** The purpose of an object that Nemcon has created in a database. */
public enum Feature {
    /** The decisions of last resource commit. */
    DECISIONS,
    COMMIT_MARKERS,
    /** The counters that show lost commits, and the id of the database. */
    COMMIT_COUNTERS,
    /** Everything that {@code nemcon undo install} creates, also for the redo log. */
    UNDO_LOG,
    OUTBOX,
    /** The ids of an inbox, and the offsets of Kafka's consumers. */
    RECEIVED_MESSAGES,
    SCHEDULED_JOBS,
    /** The counter by which a transaction checks that it took its snapshot after its locks. */
    SNAPSHOT_CHECK,
    /** What identifies the database, or the ledger that has used it last. */
    IDENTITY,
    /** Not an object of this release, although it has Nemcon's prefix, is in one of its schemas, or uses its objects. */
    UNKNOWN;

    /** Returns the name in the output of commands. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * Recognizes a table by its name and its columns; returns {@link #UNKNOWN} for any other table.
     *
     * @param table its name without the schema
     * @param columns the names of its columns in their order, in lower case and separated by commas
     */
    public static Feature ofTable(String table, String columns) {
        return switch (table + "(" + columns + ")") {
            case "nemcon_decision(gtrid,outcome,decided_at)",
                    "nemcon_decision(gtrid,outcome,decided_at,details)",
                    "nemcon_decision(gtrid,outcome,decided_at,connection_id)",
                    "nemcon_decision(gtrid,outcome,decided_at,connection_id,details)" -> DECISIONS;
            case "nemcon_witness(branch,outcome,prepared_at)",
                    "nemcon_witness(branch,connection_id,server_started,prepared_at,one_phase)" -> COMMIT_MARKERS;
            case "nemcon_outbox(seq,id,topic,message_key,headers,body,written_at,failures,failure,retry_at)" -> OUTBOX;
            case "nemcon_inbox(receiver,id,arrivals,expires_at)",
                    "nemcon_consumed(consumer_group,topic_id,partition_number,topic,next_offset,leader_epoch)" ->
                RECEIVED_MESSAGES;
            case "nemcon_counter(writer,steps)" -> COMMIT_COUNTERS;
            case "nemcon_snapshot(id,counter)" -> SNAPSHOT_CHECK;
            case "scheduled_once(name,last_due)" -> SCHEDULED_JOBS;
            default -> UNKNOWN;
        };
    }
}

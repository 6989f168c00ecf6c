package io.nemcon.simulation.check;

/** The rules that must hold, named after the properties that they stand for. */
public enum Rule {
    P1("no branch of a transaction is committed while another one that wrote is rolled back"),
    P2(
            "a transaction is decided COMMIT only when every branch that wrote is prepared, and the decision names them all"),
    P3("what an application was told of a transaction's end is so in every database, and stays so"),
    VISIBLE("when commit() returns, the work of every joined service is visible, unless the wait for it has timed out"),
    ONCE("a call of a service does its work at most once, however often and wherever it is repeated"),
    ORDER("no branch of a broker is committed while one of a database is prepared, unless the wait for it has expired"),
    P4("a prepared branch is committed only after COMMIT is in the log, and rolled back only after ABORT is, or by its"
            + " owner before that ever sent COMMIT"),
    P5("whoever asks for an outcome hears the first decision in the log, and nobody hears PENDING after it,"
            + " or FORGOTTEN before its time"),
    WATERMARK("what a living owner's word on its lowest open transaction aborts is not committed by it any more"),
    P6("when the faults are over, everything is resolved within the stated bound"),
    HEURISTIC("what a person ended against the decision is an incident"),
    P7(
            "at most one holds a lock that is not shared, its token is higher than that of whoever held it before, and it finds what was"
                    + " committed under it committed in every database"),
    UNDO(
            "what a branch in undo mode has done is taken back as it was done; after that was reported nobody sees it, and whoever"
                    + " commits under a lock has seen nothing that is taken back"),
    CLOCK("the ledger's time goes on as time does, whatever is done to the wall clock of whoever leads"),
    P9("no session expires before its time to live, or the grace after its connection died, has passed at the leader"),
    P10(
            "the end of a session takes it off every resource it was agent of, and its instances of services with it; who is an agent"
                    + " by the ledger is one"),
    P11(
            "a watcher is told every change once, in the order of the log, or the state in place of some, and in the end how things are"),
    EMBEDDED("an embedded ledger that starts anew has ended its former session before it opens another one"),
    P12(
            "a session's reads never go back and hold its own writes; none is older than its level allows, when it is answered"),
    P13("no money is made or lost"),
    P15("when all is quiet nothing is left prepared, locked, undecided or unfinished"),
    P16("replicas at the same index have the same state"),
    TREE_REPLICAS("trees at the same index, or at the same zxid, are equal"),
    TREE_WRITES("a write to the tree is applied at most once, and one that was acknowledged is never lost"),
    TREE_ORDER(
            "the writes of a session are applied in the order in which it sent them, and a connection's without a gap"),
    TREE_READS("a client's reads of the tree never go back, and after a sync they show every acknowledged write"),
    TREE_SESSIONS("a session of the tree lives for its timeout after each renewal, and ends when its client is gone"),
    TREE_EPHEMERALS("an ephemeral node exists while its session lives, and ends with that session or with its pin"),
    TREE_LOCK("at most one client holds a lock in the tree"),
    TREE_PIN("a pinned node stays until its transaction has ended in every database"),
    SOUND("nothing fails that has no reason to: no thread dies, no replica stops, no transaction's end breaks");

    private final String message;

    Rule(String message) {
        this.message = message;
    }

    public String message() {
        return message;
    }
}

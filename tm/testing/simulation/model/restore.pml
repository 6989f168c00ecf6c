/*
 * Databases that are restored from a backup while a committed transaction is prepared in it.
 *
 * One transaction has a branch in each of two databases. Each database is backed up at any moment, independently of
 * the other. Later one of them is restored, or both, one after the other. The check of transaction numbers may notice
 * a restore or miss it. The operator knows which databases are restored, but may close an incident without saying so.
 *
 * With FAILOVER a standby may also take over that lacks only the commit of a prepared branch, while the application lives.
 *
 * With GOESON the operator has chosen in advance that the first database is not suspended: its held branches are released.
 *
 * Asserted:
 *   - Recovery makes no half transaction: if both databases are restored, an agent commits a branch that a restore has
 *     brought back only if the other branch is committed or prepared as well.
 *   - No branch is rolled back that the other restored database has committed.
 *   - No incident is opened without a restore, except after a failover whose application has ended.
 *   - When nothing more can happen, no branch is prepared.
 *
 * The rules, each with a planted bug:
 *   NOHOLD       While its restore incident is open, a committed branch is held.
 *   OLDAGENT     An agent of an earlier release gets no work for such a database (with OLD).
 *   OLDCLOSED    While such an agent runs, the incident is closed only after a release (with OLD).
 *   NOREOPEN     A branch that is prepared although it is recorded as finished opens the incident.
 *   LISTFIRST    That needs a list of prepared branches which is newer than the ledger's answer.
 *   UNLISTED     A commit that the ledger learned without its branches has no finished ones (with LASTRESOURCE).
 *   LAZYSIGN     Where a crash can undo phase two, a finished branch is no sign of a restore (with LAZY).
 *   CLOSEFREES   Closing the incident without a choice does not release the branches.
 *   DEADOWNER    A finished branch is committed again only if its writer lives, and the check finds no loss. The writer
 *                of a called service's branch is not known, so there `stopped` stands for any crash that no step covers.
 *   HOLDSABORTS  Aborted branches are rolled back at once.
 *
 * Limits, which are expected to fail:
 *   GOESONBOTH   With GOESON, both databases are restored although that choice says that only one loses commits.
 *   MISSED       The restore is not noticed, and the branch is not recorded as finished. Nothing then distinguishes it
 *                from a crash; the other branch, which is unfinished too, is reported as lost.
 */

mtype = { ABSENT, PREPARED, COMMITTED, UNDONE, PENDING, ABORTED, NOSCOPE, ONLY, SEVERAL, GO, HOLD, SUSPECT };

/* the databases */
mtype db[2] = ABSENT;
mtype backup[2] = ABSENT;
bool backedUp[2], restored[2];
bool both;         /* the operator is going to restore both */
bool unchecked[2]; /* restored, and no agent has connected since */
bool crashed;      /* a database has lost an unforced commit */
bool failedOver;   /* the first database has lost the commit of its branch, and nothing else */
bool stopped;      /* the application has ended */

/* the ledger */
mtype outcome = PENDING;
mtype scope[2] = NOSCOPE;
bool unfinished[2], incident[2], held[2], released[2], resolved, unlisted;
bool unreviewed[2]; /* an incident was closed without a release */
bool unscanned[2];  /* and no agent has reported a complete scan since */

#ifdef BUG_DEADOWNER
#define VOUCHED (!incident[i])
#else
#define VOUCHED (!stopped)
#endif

#ifdef GOESON
#define SUSPENDS(i) (i != 0)
#else
#define SUSPENDS(i) true
#endif

#define ALLRESTORED (restored[0] && (restored[1] || !both))

#if defined(OLD) && !defined(BUG_OLDAGENT)
#define GETSWORK(i) (!incident[i] || scope[i] == ONLY)
#else
#define GETSWORK(i) true
#endif

/* whether a branch that is not unfinished may be prepared without a restore */
#if defined(BUG_UNLISTED) || defined(BUG_LAZYSIGN)
#define NOSIGN false
#elif defined(LAZY)
#define NOSIGN true
#else
#define NOSIGN unlisted
#endif

#ifdef BUG_HOLDSABORTS
#define ROLLSBACK(i) (!incident[i])
#define CLOSES(i) (outcome != ABORTED || db[i] != PREPARED) /* the operator waits for the rollback */
#else
#define ROLLSBACK(i) GETSWORK(i)
#if defined(OLD) && !defined(BUG_OLDCLOSED)
#define CLOSES(i) (scope[i] == ONLY)
#else
#define CLOSES(i) true
#endif
#endif

active proctype Application() {
    do
    :: atomic { !stopped && db[0] == ABSENT && outcome == PENDING -> db[0] = PREPARED }
    :: atomic { !stopped && db[1] == ABSENT && outcome == PENDING -> db[1] = PREPARED }
    :: atomic { !stopped && outcome == PENDING && db[0] == PREPARED && db[1] == PREPARED ->
        outcome = COMMITTED;
        if
        :: unfinished[0] = true; unfinished[1] = true
#ifdef LASTRESOURCE
        :: unlisted = true
#endif
        fi }
    :: atomic { !stopped && outcome == COMMITTED && db[0] == PREPARED -> db[0] = COMMITTED }
    :: atomic { !stopped && outcome == COMMITTED && db[1] == PREPARED -> db[1] = COMMITTED }
    :: atomic { !stopped && db[0] == COMMITTED && unfinished[0] -> unfinished[0] = false }
    :: atomic { !stopped && db[1] == COMMITTED && unfinished[1] -> unfinished[1] = false }
    :: atomic { !stopped -> stopped = true; outcome = (outcome == PENDING -> ABORTED : outcome); break }
    od
}

inline open(i) {
    assert(restored[i] || (failedOver && stopped));
    if
    :: !SUSPENDS(i) -> released[i] = true; unreviewed[i] = false; unscanned[i] = false
    :: SUSPENDS(i) && !incident[i] -> incident[i] = true; scope[i] = NOSCOPE; released[i] = false; unreviewed[i] = false;
        unscanned[i] = false
    :: else
    fi
}

inline commit(i) {
    assert(!(both && restored[i]) || (restored[1 - i] && (db[1 - i] == COMMITTED || db[1 - i] == PREPARED)));
    db[i] = COMMITTED
}

inline clearance(i, answer) {
    if
    :: outcome != COMMITTED -> answer = HOLD
#ifndef BUG_NOHOLD
    :: outcome == COMMITTED && incident[i] -> answer = (scope[i] == ONLY || resolved -> GO : HOLD)
#endif
    :: else ->
        if
        :: released[i] || resolved -> answer = GO
        :: !released[i] && !resolved && unfinished[i] -> answer = (unreviewed[i] -> SUSPECT : GO)
        :: !released[i] && !resolved && !unfinished[i] && NOSIGN -> answer = (unscanned[i] -> SUSPECT : GO)
#ifdef BUG_NOREOPEN
        :: else -> answer = GO
#else
        :: else -> answer = SUSPECT
#endif
        fi
    fi
}

/* A restore ends the agent's connection, and with it the round. */
active [2] proctype Agent() {
    byte i = _pid - 1;
    mtype answer;
end:
    do
    :: atomic { unchecked[i] ->
        unchecked[i] = false;
        if
        :: open(i)
#if defined(MISSED)
        :: skip
#elif !defined(OLD)
        :: !unfinished[i] && !NOSIGN
#endif
        fi }
    :: atomic { !unchecked[i] && db[i] == PREPARED && outcome == ABORTED && ROLLSBACK(i) ->
        assert(!both || !restored[1 - i] || db[1 - i] != COMMITTED); db[i] = UNDONE; held[i] = false }
    :: atomic { !unchecked[i] && db[i] == COMMITTED && unfinished[i] -> unfinished[i] = false; held[i] = false }
    :: atomic { !unchecked[i] && db[i] != PREPARED && (released[i] || unscanned[i]) -> /* a complete scan */
        released[i] = false; unscanned[i] = false }
#ifdef FAILOVER
    :: atomic { i == 0 && backedUp[0] && !both && !failedOver && !stopped && db[i] == COMMITTED -> failedOver = true; db[i] = PREPARED }
#endif
#ifdef LAZY
    :: atomic { !crashed && !restored[i] && db[i] == COMMITTED -> crashed = true; db[i] = PREPARED }
#endif
#ifdef OLD
    :: atomic { !unchecked[i] && db[i] == PREPARED && outcome == COMMITTED && GETSWORK(i) -> commit(i) }
#else
    :: !unchecked[i] && db[i] == PREPARED && outcome == COMMITTED && !(held[i] && !resolved) ->
        atomic { clearance(i, answer) };
        atomic {
            if
            :: unchecked[i]
            :: !unchecked[i] && answer == GO && db[i] == PREPARED -> commit(i); held[i] = false
            :: !unchecked[i] && answer == HOLD -> /* the ledger checks the report */
                held[i] = incident[i] && scope[i] != ONLY && !resolved && outcome == COMMITTED
#ifdef BUG_LISTFIRST
            :: !unchecked[i] && answer == SUSPECT -> open(i)
#else
            :: !unchecked[i] && answer == SUSPECT && db[i] == PREPARED ->
                if
                :: VOUCHED -> commit(i)
                :: else -> open(i)
                fi
#endif
            :: else
            fi;
            answer = 0
        }
#endif
    od
}

inline act(i) {
    if
    :: !backedUp[i] -> backedUp[i] = true; backup[i] = db[i]
    :: backedUp[0] && backedUp[1] && stopped && !restored[i] && (i == 0 || (both && restored[0])) ->
        restored[i] = true; unchecked[i] = true; db[i] = backup[i]
    :: incident[i] && scope[i] == NOSCOPE && !both -> scope[i] = ONLY; released[i] = true; held[i] = false
    :: incident[i] && scope[i] == NOSCOPE && both && ALLRESTORED -> scope[i] = SEVERAL
    :: held[i] && scope[i] == SEVERAL && !resolved && outcome == COMMITTED ->
        if /* by the data of the other database */
        :: db[1 - i] == COMMITTED || db[1 - i] == PREPARED -> resolved = true
        :: else -> outcome = ABORTED
        fi
    :: incident[i] && (!held[i] || resolved || outcome != COMMITTED) && CLOSES(i) -> /* no agent is waited for */
        incident[i] = false;
#ifndef BUG_CLOSEFREES
        unreviewed[i] = scope[i] != ONLY;
        unscanned[i] = unreviewed[i]
#endif
    fi
}

active proctype Operator() {
    if
#if !defined(GOESON) || defined(GOESONBOTH)
    :: both = true
#endif
    :: skip
    fi;
end:
    do
    :: atomic { act(0) }
    :: atomic { act(1) }
    od
}

active proctype AtRest() {
    timeout;
#ifndef OLD
    assert(db[0] != PREPARED && db[1] != PREPARED);
#endif
#ifdef COVER1 /* a committed transaction is rolled back */
    assert(!(both && outcome == ABORTED && scope[0] == SEVERAL && db[0] == UNDONE && unfinished[1]));
#endif
#ifdef COVER2 /* an operator commits a held branch */
    assert(!(resolved && db[0] == COMMITTED && db[1] == COMMITTED));
#endif
}

/*
 * Can last resource commit be as safe as a decision of the group, if the last resource can fail over?
 *
 * One transaction has two prepared branches, p[0] and p[1], and a branch l in a database that fails once. The owner may
 * die at any step, or be taken for dead while it works. The flag "committed" stands for the commit counter and the
 * high-water mark: once the group has heard of the commit in any way, it notices that the database lacks it. The flag
 * "changed" stands for the binding of a resource to one server. No other application writes to that database. Locks,
 * purged decision rows and a second failure of one database are left out; see decider.pml and standby.pml.
 *
 * A configuration sets PROTOCOL and FAULT. The properties are checked when nothing can happen any more, and each is
 * named after its violation:
 *
 * held        a branch in a healthy database stays prepared, and there is no incident
 * unrepaired  the newest state of the database is back, and half of the transaction is committed
 * silent      half of the transaction is committed, and there is no incident; after a lossless failover, even if there is
 * untrue      the transaction is atomic, but the application was told the opposite outcome, and there is no incident
 * paged       an incident is opened although nothing was lost
 */

/* PROTOCOL. Only the first two are built; the others are refinements of LAST. */
#define GROUP 0   /* l is prepared too, and the group decides */
#define LAST 1    /* the commit of l decides, and is reported later; any server may answer "not committed" */
#define HOLD 2    /* another server than the bound one may answer so only if the owner says that it has not acted */
#define SENT 3    /* as HOLD, and the owner sends its report before phase two, without waiting for an answer */
#define SUSPECT 4 /* another server together with a dead owner always opens an incident */
#define MARKER 5  /* agents report the commit markers that a dead owner has left in the other databases */
#define AWAITED 6 /* phase two waits until the group has logged the report */

/* FAULT */
#define LOSSLESS 0 /* a standby that has every acknowledged commit takes over */
#define LOSSY 1    /* a server with any earlier state takes over */
#define SNAPSHOT 2 /* the same, but it looks like a restart, as a disk snapshot at the same address does */
#define BOTH 3     /* as LOSSY, and both other databases may lose their phase two */
#define BACK 4     /* as LOSSY, and in the end the operator brings the newest state back */
#define DOWN 5     /* the database, or its only agent, stays down */

/* the state of a branch, a reply, and what the application was told */
#define NOTHING 0
#define PREPARED 1
#define DONE 2
#define UNDONE 3

byte p[2], reply, told;
bit purged, scanned; /* the commit markers: they are deleted, or have been read for the last time */

/* the database that fails */
byte l, copy, newest; /* the branch on the primary, on the standby, and at the moment of the failure */
bit sent;             /* the command for l is on its way */
bit waiting;          /* its reply waits for the standby */
bit fence;            /* the row that says "aborted" */
bit failed, changed;

/* the owner */
bit dead, ended; /* its process, and its session */
bit passed;      /* it has left the transaction to agents */
bit released;    /* it says that it has not acted */
bit report;      /* its report of the commit is on its way */

/* the ledger */
bit committed, denied, incident;

#define DOWNNOW (FAULT == DOWN && failed)
#define DURABLE (FAULT != LOSSLESS || failed || copy == l)
#define ANY(s) (p[0] == s || p[1] == s)
#define ALL(s) (p[0] == s && p[1] == s)
#define ABANDONED (ended || passed)
#define ASKS (PROTOCOL != GROUP && !DOWNNOW && ABANDONED && !committed)
#define HOLDS ((PROTOCOL == HOLD || PROTOCOL == SENT) && changed && !released)

active proctype Database() {
    do
    :: atomic { sent && !failed && !fence -> sent = 0; waiting = 1; l = (PROTOCOL == GROUP -> PREPARED : DONE) }
    :: atomic { sent && !failed && fence -> sent = 0; reply = UNDONE }
    :: atomic { waiting && DURABLE -> waiting = 0; reply = DONE }
#ifdef BUG_CANCELLED
    :: atomic { waiting -> waiting = 0; reply = DONE }
#endif
    :: atomic { !failed && copy != l -> copy = l }
    od
}

active proctype Faults() {
    if
    :: atomic {
           failed = 1; waiting = 0; newest = l; changed = (FAULT != SNAPSHOT && FAULT != DOWN);
           l = (FAULT == DOWN -> l : copy)
       }
    :: skip
    fi;
    if
    :: atomic {
           FAULT == BOTH && failed && ANY(DONE) ->
           p[0] = (p[0] == DONE -> PREPARED : p[0]); p[1] = (p[1] == DONE -> PREPARED : p[1])
       }
    :: skip
    fi
}

active proctype Death() {
    if
    :: dead = 1
    :: ended = 1; if :: dead = 1 :: skip fi
    :: skip
    fi
}

#ifdef BUG_LATEREPORT
#define REFUSESREPORT false
#define CHECKSCOMMIT (!denied)
#else
#define REFUSESREPORT (PROTOCOL == AWAITED && denied)
#define CHECKSCOMMIT true
#endif

active proctype Group() {
    do
    :: atomic { dead && !ended -> ended = 1 }
    :: atomic { report && dead -> report = 0 }
    :: atomic { report -> report = 0; committed = (REFUSESREPORT -> committed : 1) }
    :: atomic { PROTOCOL == GROUP && ABANDONED && !committed && !denied -> denied = 1 }
    :: atomic { committed && l == NOTHING && !incident && CHECKSCOMMIT -> incident = 1 }
    :: atomic { PROTOCOL == SUSPECT && dead && ended && changed && !incident -> incident = 1 }
    od
}

/* The agent of the database that fails. */
active proctype Agent() {
    do
    :: atomic { !DOWNNOW && l == PREPARED && committed -> l = DONE }
    :: atomic { !DOWNNOW && l == PREPARED && denied -> l = UNDONE }
    :: atomic { ASKS && l == DONE && DURABLE -> committed = 1 }
#ifdef BUG_VISIBLE
    :: atomic { ASKS && l == DONE -> committed = 1 }
#endif
    :: atomic {
           ASKS && !denied && l != DONE && ANY(PREPARED) && !HOLDS ->
#ifndef BUG_READS
           fence = 1;
#endif
           denied = 1
       }
    :: atomic { ended && !committed && !denied && l != DONE && ANY(PREPARED) && HOLDS && dead && !incident -> incident = 1 }
    od
}

/* The agent of one of the other databases. */
proctype Other(byte i) {
    do
    :: atomic {
           p[i] == PREPARED && committed ->
#ifdef COVER2
           assert(!(dead && changed)); /* an agent commits the branch of a dead owner after a failover */
#endif
           p[i] = DONE
       }
    :: atomic { p[i] == PREPARED && denied && !committed -> p[i] = UNDONE }
#ifdef BUG_SERVICEENDS
    :: atomic { p[i] == PREPARED && i == 1 && !committed -> p[i] = UNDONE }
#endif
    :: atomic { PROTOCOL == MARKER && ended && !scanned && !committed && p[i] == DONE && !purged -> committed = 1 }
#ifdef BUG_SCANONCE
    :: atomic { ended && !scanned && !ANY(DONE) -> scanned = 1 }
#endif
#ifdef BUG_PURGES
    :: atomic { ALL(DONE) && !purged -> purged = 1 }
#endif
    od
}

/* Whether commit() waits for the group, because no commit marker is confirmed. */
#ifdef BUG_TOLDEARLY
#define WAITSFORGROUP false
#else
#define WAITSFORGROUP (PROTOCOL == MARKER && !ANY(DONE))
#endif

#define ALIVE(condition) (!dead && (condition))

active proctype Owner() {
    atomic { !dead -> p[0] = PREPARED; p[1] = PREPARED; sent = 1 };
    if
    :: ALIVE(reply == DONE)
    :: ALIVE(reply == UNDONE) -> goto back
    :: ALIVE(PROTOCOL == GROUP) -> goto back /* no vote arrives */
    :: atomic { ALIVE(PROTOCOL != GROUP) -> passed = 1; released = 1; goto over } /* the outcome is unknown */
    fi;
    if
    :: atomic { ALIVE(PROTOCOL == GROUP && !denied) -> committed = 1 }
    :: ALIVE(PROTOCOL == GROUP && denied) -> goto back
    :: atomic { ALIVE(PROTOCOL == SENT) -> report = 1 }
    :: atomic { ALIVE(PROTOCOL == AWAITED) -> report = 1 };
       if
       :: ALIVE(!report && committed)
       :: ALIVE(!report && !committed) -> goto back
       fi
    :: ALIVE(PROTOCOL != GROUP && PROTOCOL != SENT && PROTOCOL != AWAITED)
    fi;
    /* Phase two, in which a database may not answer. */
    atomic { !dead -> if :: p[0] == PREPARED -> p[0] = DONE :: skip fi };
    atomic { !dead -> if :: p[1] == PREPARED -> p[1] = DONE :: skip fi };
    atomic { !dead -> if :: WAITSFORGROUP -> report = 1 :: else -> told = DONE fi };
    atomic { ALIVE(told == DONE || committed) -> told = DONE };
    atomic { !dead -> report = !committed; passed = 1; goto over };
back:
    atomic {
        !dead ->
        told = UNDONE; denied = 1; passed = 1;
        p[0] = (p[0] == PREPARED -> UNDONE : p[0]); p[1] = (p[1] == PREPARED -> UNDONE : p[1])
    };
over:
    skip
}

#define ATOMIC (ALL(DONE) && l == DONE || !ANY(DONE) && l != DONE)
#define TRUTHFUL ((told != DONE || ALL(DONE) && l == DONE) && (told != UNDONE || !ANY(DONE) && l != DONE))

/* Each property has a variable, so that the verifier prints its name. */
bit held, unrepaired, silent, untrue, paged;

active proctype Quiet() {
    timeout -> atomic {
        held = ANY(PREPARED) && !incident;
        assert(!held);
        if
        :: FAULT == DOWN
        :: FAULT == BACK ->
           l = (failed && newest != NOTHING -> newest : l);
           l = (l == PREPARED && committed -> DONE : l);
           unrepaired = (l == DONE && ANY(UNDONE) || l != DONE && ANY(DONE));
           assert(!unrepaired)
        :: else ->
           silent = !ATOMIC && (!incident || FAULT == LOSSLESS && !ANY(PREPARED));
           assert(!silent);
           untrue = !TRUTHFUL && ATOMIC && !incident;
           assert(!untrue);
           paged = incident && FAULT == LOSSLESS;
           assert(!paged);
#ifdef COVER1
           /* a lost commit is rolled back everywhere without an incident */
           assert(!(newest == DONE && l != DONE && ALL(UNDONE) && !incident))
#endif
        fi
    }
}

init { atomic { run Other(0); run Other(1) } }

/* handover.pml: how the decision of a database reaches the group, with the witnesses of the other branches.
 *
 * One transaction has a prepared branch and is decided by database 0, which loses nothing (standby.pml has the losses). Its session also
 * decides in database 1, which may be closed for good. The id of the prepared branch names its decider, or the group, or nobody. The
 * COMMITTED row holds the witness of the branch. The owner reports it, and so does the agent of the deciding database: with its answer
 * to a question, for every row of a session that has ended, and for an old row that a living owner has left behind. The session
 * withdraws database 0 when it no longer needs it.
 *
 * One of two things may happen to the branch: it is rolled back by hand or vanishes while it is prepared, or its database is restored
 * to a state in which the branch is prepared again. The owner may die, or be taken for dead while it works.
 *
 * ASSERTED, when nothing can happen any more:
 *   both databases commit or neither does, and what the application was told is true, or else an incident was opened;
 *   an incident is opened only if the branch was ended by hand or vanished;
 *   nothing is prepared, unless the branch names nobody and database 1 is closed.
 *
 * LIMIT      HANDCOMMITS, which must fail: the branch is committed by hand, and no decision is ever made
 * PLANTED    see the table in README.md.
 * COVERn     asserts that something interesting never happens, and must fail too.
 */

/* a branch, and what the application was told */
#define WORKING  0
#define PREPARED 1
#define DONE     2
#define UNDONE   3

/* the row of the transaction */
#define NOROW     0
#define COMMITTED 1
#define ABORTED   2

/* whom the id of the prepared branch names */
#define NOBODY   0
#define DATABASE 1
#define GROUP    2

byte branch, work, row, name;  /* work: the branch in database 0 */
bit sent;                      /* INSERT and COMMIT are on their way */
bit otherClosed;

/* ---- the group */
bit decides[2];                /* the databases in which the session decides */
bit denied[2];                 /* the database has answered "not committed" */
bit ended, passed;             /* the session has ended; its watermark has passed the transaction */
bit committed, question, report, incident;
bit watched;                   /* the group has the witness of a branch that was not reported as committed */
bit confirmed;                 /* the owner has seen its branch commit */

/* ---- the owner, and ghosts */
bit dead, byHand, restored, scanned;
byte told;

#ifdef BUG_ASKSALL
#define ASKED(k) (decides[k] && name!=GROUP)
#else
#define ASKED(k) (decides[k] && (name==NOBODY || name==DATABASE && k==0))
#endif
#define NOWHERE ((denied[0] || !ASKED(0)) && (denied[1] || !ASKED(1)))

proctype Database() {
end: do
  :: atomic { sent && work==WORKING -> sent=0; if :: row==NOROW -> row=COMMITTED; work=DONE :: work=UNDONE fi }
  :: atomic { dead && !sent && work==WORKING -> work=UNDONE }
  :: atomic { committed && row==COMMITTED -> row=NOROW }
  od
}

proctype Faults() {
  if
  :: atomic { branch==PREPARED -> byHand=1;
#ifdef HANDCOMMITS
       branch=DONE
#else
       branch=UNDONE
#endif
     }
  :: atomic { branch==DONE || branch==UNDONE -> branch=PREPARED; restored=1 }
  :: skip
  fi
}

proctype Death() { if :: dead=1 :: ended=1; if :: dead=1 :: skip fi :: skip fi }

proctype Group() {
end: do
  :: atomic { dead && !ended -> ended=1 }
  :: atomic { report -> report=0; committed=1; watched=!confirmed }
  :: atomic { report && dead -> report=0 }
  od
}

proctype BranchAgent() {
end: do
  :: atomic { branch==PREPARED && committed -> branch=DONE }
  :: atomic { branch==PREPARED && (ended || passed) && !committed && !question -> question=1 }
  :: atomic { branch==PREPARED && question && !committed && NOWHERE -> branch=UNDONE }
  :: atomic { watched && branch==DONE -> watched=0 }
  :: atomic { watched && branch==UNDONE -> watched=0; incident=1 }
  od
}

inline handOver() {
  committed=1;
#ifndef BUG_NOWITNESSES        /* "no longer prepared" is taken for "finished" */
  watched=1
#endif
}

proctype DeciderAgents() {
end: do
  :: atomic { question && !committed && ASKED(0) && !denied[0] ->
       if :: row==COMMITTED -> handOver() :: else -> row=ABORTED; denied[0]=1 fi }
  :: atomic { question && ASKED(1) && !denied[1] && !otherClosed -> denied[1]=1 }
#if defined(BUG_HANDOVERONCE)  /* the rows are read once, and a commit may come after that */
  :: atomic { ended && decides[0] && !scanned -> scanned=1; if :: row==COMMITTED && !committed -> handOver() :: else fi }
#elif !defined(BUG_NOHANDOVER)
  :: atomic { ended && decides[0] && row==COMMITTED && !committed -> handOver() }
#endif
#ifndef BUG_ENDEDONLY          /* the sweep of old rows finds what a living owner has left behind */
  :: atomic { passed && !ended && row==COMMITTED && !committed -> handOver() }
#endif
  od
}

inline withdraw() { if :: !dead && !ended -> decides[0]=0 :: skip fi }

proctype Owner() {
  atomic { if :: !dead -> branch=PREPARED :: else -> goto over fi };
  atomic {
    if
    :: dead -> goto over
    :: !dead && name!=GROUP -> sent=1
#ifdef BUG_WRONGNAME           /* a database decides although the branch names the group */
    :: !dead && name==GROUP -> sent=1
#endif
    :: !dead && name==GROUP -> goto group
    fi };
  atomic {
    if
    :: dead -> goto over
    :: !dead && work==DONE -> told=DONE
    :: !dead && work==UNDONE -> goto back
    :: !dead -> goto unknown
    fi };
  atomic { if :: !dead && (branch==PREPARED || branch==DONE) -> branch=DONE; confirmed=1 :: skip fi };
#ifdef BUG_ROWGOESUNACKNOWLEDGED   /* the row goes as soon as every branch is committed */
  atomic { if :: !dead && confirmed -> row=NOROW :: else fi };
#endif
#ifdef BUG_WITHDRAWSUNACKNOWLEDGED
  atomic { if :: confirmed -> withdraw() :: else fi };
#endif
  atomic { if :: !dead -> report=1 :: else -> goto over fi };
  atomic { if :: dead -> goto over :: !dead && committed -> passed=1; withdraw(); goto over fi };
unknown:                       /* the owner could not find out, and leaves the transaction to the agents */
  atomic { passed=1;
#ifdef BUG_WITHDRAWSUNKNOWN
    withdraw();
#endif
    goto over };
group:                         /* commit.pml has this path in full; the other branch follows the group's decision */
  atomic {
    if
    :: dead -> goto over
    :: !dead && !ended -> committed=1; watched=1; work=DONE; told=DONE; goto over
    :: !dead && ended -> work=UNDONE
    fi };
back:
  atomic { if :: !dead -> told=UNDONE; passed=1; if :: branch==PREPARED -> branch=UNDONE :: skip fi; withdraw() :: else fi };
over: skip
}

proctype Quiet() {
  timeout -> atomic {
    assert((branch!=DONE || work==DONE) && (branch!=UNDONE || work!=DONE) || incident);
    assert((told!=DONE || work==DONE) && (told!=UNDONE || work!=DONE));
    assert(!incident || byHand);
    assert(branch!=PREPARED || name==NOBODY && otherClosed);
#ifdef COVER1                  /* a branch of a dead owner is rolled back by hand before anybody asks, and becomes an incident */
    assert(!(incident && dead && told==WORKING && !question));
#endif
#ifdef COVER2                  /* a restored branch is committed after the row is deleted and the decider withdrawn */
    assert(!(restored && branch==DONE && name==DATABASE && row==NOROW && !decides[0]));
#endif
#ifdef COVER3                  /* a branch that names its decider is rolled back while the other database is closed */
    assert(!(name==DATABASE && otherClosed && denied[0] && branch==UNDONE && told==WORKING && !byHand));
#endif
#ifdef COVER4                  /* a branch that names nobody waits for the closed database */
    assert(branch!=PREPARED);
#endif
  }
}

init { atomic {
  decides[0]=1; decides[1]=1;
  if :: name=NOBODY :: name=DATABASE :: name=GROUP fi;
  if :: otherClosed=1 :: skip fi;
  run Database(); run Faults(); run Death(); run Group(); run BranchAgent(); run DeciderAgents(); run Owner(); run Quiet() } }

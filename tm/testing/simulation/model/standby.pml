/* standby.pml: last resource commit where the deciding database has a standby, is restored, or loses its table of decisions.
 *
 * One transaction has a prepared branch in a database that loses nothing, and is decided by the commit of another database, as in
 * decider.pml. That database has a visible state (db) and an older one (copy): what its standby has received, or a backup. The owner
 * may die, or be taken for dead while it works. It reports its commit to the group late, with the transaction id, which raises the
 * group's high-water mark.
 *
 * ASSERTED, when nothing can happen any more:
 *   both databases commit or neither does, and what the application was told is true, or else an incident was opened;
 *   no incident is opened unless a commit was lost or an asynchronous standby was promoted;
 *   if the operator brings the newest state back, both databases commit, unless "not committed" was answered at a time when
 *     the group could not know of the loss;
 *   the branch stays prepared only if the session's row was lost under the running transaction, or the table was dropped.
 *
 * MODES (one of them)
 *   SYNC        a synchronous standby: waits for it are cancelled, the primary restarts, the standby is promoted
 *   SECOND      with SYNC: the server has a second standby, which may lag, and that one is promoted
 *   ASYNC       an asynchronous standby is promoted, on a new timeline, without any suffix of the commits
 *   RESTORE     a backup is restored on the same timeline; a loss is not counted if the group hears of none of the lost commits
 *   DROP        the table of decisions is dropped and created again while the server runs
 * LIMITS of the protocol, which must fail (README.md explains them)
 *   UNREPORTED  with RESTORE: such a loss is counted too
 *   OTHERS      other programs use up transaction ids before the first check
 *   OUTOFORDER  a transaction with a higher id commits first, and is not lost
 *   ASGROUP     the prepared branch must end as the application was told, incident or not, as it does when the group decides
 *   EXACT       an incident may be opened only if a commit was lost
 *   NOWAITING   a branch may stay prepared only if an incident was opened
 * PLANTED       see the table in README.md.
 * COVERn        asserts that something interesting never happens, and must fail too.
 */

/* the prepared branch, and what the application was told */
#define NOTHING  0
#define PREPARED 1
#define DONE     2
#define UNDONE   3
#define UNKNOWN  4

/* the row of the transaction, and an answer that is taken from it */
#define NOROW     0
#define COMMITTED 1
#define ABORTED   2

/* the session's row, which may be NOROW too */
#define COMPLETE  1            /* a decision of this transaction would be in the table */
#define REWRITTEN 2            /* written again with a sequence number at or above this transaction's: absence proves nothing */

/* the local transaction that decides */
#define IDLE    0
#define OPEN    1
#define SENT    2              /* INSERT and COMMIT are on their way */
#define HELD    3              /* the row is inserted */
#define WAITING 4              /* committed on the primary, and not visible while it waits for the standby */
#define OVER    5

#define OWNER 0
#define AGENT 1

typedef Contents {
  byte row, session;
  bit work;                    /* the application's changes */
  bit past                     /* the next transaction id is above the id of the deciding transaction */
}
Contents db, copy, far;        /* far is the second standby */
#define ASSIGN(to, from) to.row=from.row; to.session=from.session; to.work=from.work; to.past=from.past
#define LAGS (copy.row!=db.row || copy.session!=db.session || copy.work!=db.work || copy.past!=db.past)

byte branch, deciding, reply;
bit promoted;                  /* the timeline is not the one that the session recorded */
bit connected[2];              /* the owner, or the agent, has a connection to the server as it runs now */

/* ---- the group */
bit ended, passed;             /* the session has ended; its watermark has passed the transaction */
bit committed, question, denied;
bit report, reported;          /* the owner's report is on its way; it has arrived */
bit followed, laterReported;   /* a commit of another session follows this one; it has been reported */
bit mark;                      /* the high-water mark has reached the id of the deciding transaction */
bit startedBelow;              /* the first check after a restart found the server below that id */
bit incident, timelineAccepted;

/* ---- the owner, and ghosts */
bit dead;
byte told;
bit made, opened, broughtBack, excused, disturbed, checked;

#define LOST     (made && !db.work)
#define UNLOCKED (deciding!=HELD && deciding!=WAITING)

#if defined(SYNC) && !defined(BUG_SUSPECTSSYNC) && (!defined(SECOND) || defined(BUG_TRUSTSSYNC))
#define SUSPECT 0
#else
#define SUSPECT (ended && !reported && promoted && !timelineAccepted)
#endif

#if defined(BUG_NOTIMELINE)
#define NOTICED 0
#elif defined(BUG_TIMELINEINROW)   /* the timeline is recorded only in the session's row, which can be lost too */
#define NOTICED (SUSPECT && db.session==COMPLETE)
#elif defined(BUG_TIMELINEONCE)    /* it is compared when the session ends, and not on later connections */
bit compared;
#define NOTICED (SUSPECT && !compared)
#else
#define NOTICED SUSPECT
#endif

inline openIncident() { incident=1; opened=1 }

/* The check on every new connection. */
inline check() {
#ifndef BUG_NOMARK
  if :: mark && !db.past -> openIncident() :: else fi;
#endif
  if :: made && !db.past -> startedBelow=1 :: else fi;
  checked=1
}

/* An id from before a restart may arrive after the check, so it is compared with what that check found. */
inline raiseMark() {
  mark=1;
#ifndef BUG_LATEMARK
  if :: startedBelow -> openIncident() :: else fi
#endif
}

/* A living owner writes its row again, with the highest sequence number that it has begun. */
inline rewriteSessionRow() {
#if defined(BUG_NONUMBER)
  db.session=COMPLETE
#elif defined(BUG_SENTONLY) || defined(BUG_ABORTDROPPED)   /* the highest for which it has sent a decision */
  db.session=(deciding>=SENT -> REWRITTEN : COMPLETE)
#else
  db.session=(deciding>=OPEN -> REWRITTEN : COMPLETE)
#endif
}

#ifdef BUG_NOSESSIONROW
#define ABSENCEPROVES 1
#else
#define ABSENCEPROVES (db.session==COMPLETE)
#endif
#ifdef BUG_DENIESSETBACK
#define TRUSTED 1
#else
#define TRUSTED (!incident)
#endif
#define MAYDENY(who) (TRUSTED && (who==OWNER || !NOTICED) && (db.row==ABORTED || ABSENCEPROVES))
#ifdef BUG_DIRTYREAD
#define READABLE 1
#else
#define READABLE UNLOCKED
#endif
#define SHOWSCOMMIT (db.row==COMMITTED || deciding==HELD)
#define ANSWERS(who) (connected[who] && READABLE && (SHOWSCOMMIT || MAYDENY(who)))

/* Asks by writing. */
inline ask(who) {
  if
  :: SHOWSCOMMIT -> seen=COMMITTED
  :: else -> db.row=ABORTED; seen=ABORTED;
       if :: LOST && !incident && !mark && (who==OWNER || !SUSPECT) -> excused=1 :: else fi
  fi
}

/* A later write of the reader's own is acknowledged by the standby, or what it has seen does not count. */
inline confirm(who) {
#if !defined(SYNC) || defined(BUG_VISIBLE)
  skip
#elif defined(BUG_OTHERSERVER)     /* the write may go to the server that has taken over since */
  ASSIGN(copy, db)
#else
  if :: connected[who] -> ASSIGN(copy, db) :: else -> seen=NOROW fi
#endif
}

/* The decision is inserted only beside the session's row, because a dropped table takes the ABORTED rows with it. */
#ifdef BUG_ABORTDROPPED
#define ADMITTED (db.row==NOROW)
#else
#define ADMITTED (db.row==NOROW && db.session==COMPLETE)
#endif

proctype Database() {
end: do
  :: atomic { deciding==SENT && ADMITTED -> deciding=HELD;
#ifdef OUTOFORDER
       db.past=1
#endif
     }
  :: atomic { deciding==SENT && !ADMITTED -> deciding=OVER; reply=UNDONE }
  :: atomic { deciding==HELD -> deciding=OVER }                                  /* rolled back, with no reply */
  :: atomic { deciding==OPEN && dead -> deciding=OVER }
  :: atomic { deciding==HELD -> db.row=COMMITTED; db.work=1; db.past=1; made=1;
#if defined(SYNC) && !defined(BUG_NOTFORCED)
       deciding=WAITING
#else
       deciding=OVER; reply=DONE
#endif
     }
  :: atomic { deciding==WAITING && copy.work -> deciding=OVER; reply=DONE }
  :: atomic { deciding==WAITING -> deciding=OVER;                                /* the wait is cancelled, or the backend terminated */
#ifdef BUG_CANCELLED
       reply=DONE
#endif
     }
#ifndef DROP
  :: atomic { LAGS -> ASSIGN(copy, db) }                                   /* replication, or a backup */
#endif
#ifdef SECOND
  :: atomic { !promoted && (far.row!=db.row || far.work!=db.work || far.past!=db.past) -> ASSIGN(far, db) }
#endif
#ifdef OTHERS
  :: atomic { LOST && !db.past -> db.past=1 }
#else
  :: atomic { LOST && !db.past && checked && !incident -> db.past=1 }      /* new work gives the id out again */
#endif
  :: atomic { committed && UNLOCKED && db.row==COMMITTED -> db.row=NOROW }
  od
}

inline restart() {
  connected[OWNER]=0; connected[AGENT]=0; checked=0;
  if :: deciding!=IDLE -> deciding=OVER :: else fi
}

proctype Faults() {
#ifdef SYNC
  if :: atomic { restart() } :: skip fi;
#endif
  if
#ifdef DROP
  :: atomic { UNLOCKED -> db.row=NOROW; db.session=NOROW; disturbed=1 }
#else
  :: atomic {
#ifdef SECOND
       ASSIGN(copy, far);
#endif
       ASSIGN(db, copy); disturbed=(deciding!=IDLE && db.session!=COMPLETE); restart();
#ifndef RESTORE
       promoted=1
#endif
     }
#endif
  :: skip
  fi
}

proctype Death() { if :: dead=1 :: ended=1; if :: dead=1 :: skip fi :: skip fi }

#ifdef SYNC
#define LATERCOMMIT copy.work
#else
#define LATERCOMMIT made
#endif

proctype Group() {
end: do
  :: atomic { dead && !ended -> ended=1 }
  :: atomic { report -> report=0; reported=1; committed=1; raiseMark() }
  :: atomic { report && dead -> report=0 }
  :: atomic { followed && LATERCOMMIT -> followed=0; laterReported=1; raiseMark() }
  /* the agent of the prepared branch */
  :: atomic { branch==PREPARED && (ended || passed) && !committed && !question -> question=1 }
  :: atomic { branch==PREPARED && committed -> branch=DONE }
  :: atomic { branch==PREPARED && denied && !committed -> branch=UNDONE }
  /* the operator brings the newest state back, or accepts the loss */
  :: atomic { incident && LOST -> db.row=COMMITTED; db.session=COMPLETE; db.work=1; db.past=1; broughtBack=1; restart() }
  :: atomic { incident -> incident=0; mark=0; startedBelow=0; timelineAccepted=promoted; db.past=made }
  od
}

/* The agent of the deciding database answers questions, and hands over the rows of a session that has ended. */
proctype Agent() { byte seen;
end: do
  :: atomic { !connected[AGENT] -> connected[AGENT]=1;
#ifndef BUG_ANSWERSFIRST
       check()
#endif
     }
#ifdef BUG_ANSWERSFIRST
  :: atomic { connected[AGENT] && !checked -> check() }
#endif
  :: atomic { connected[AGENT] && NOTICED && !incident -> openIncident() }
#ifdef BUG_TIMELINEONCE
  :: atomic { connected[AGENT] && ended && !promoted && !compared -> compared=1 }
#endif
  :: atomic { !committed && ANSWERS(AGENT) && (question && !denied || ended && SHOWSCOMMIT) -> ask(AGENT) };
     atomic { confirm(AGENT) };
     atomic {
       if
       :: seen==COMMITTED -> committed=1;
#ifndef BUG_AGENTNOMARK        /* only the owner's report raises the mark */
            raiseMark()
#endif
       :: seen==ABORTED -> denied=1
       :: else
       fi;
       seen=NOROW }
  od
}

/* The owner's pool notices that the session's row is gone. */
proctype Pool() {
end: do
  :: atomic { !dead && !connected[OWNER] && deciding==IDLE -> connected[OWNER]=1; check();
#ifndef BUG_NOTRECHECKED
       if :: db.session==NOROW -> rewriteSessionRow() :: else fi
#endif
     }
#ifndef BUG_NOTRECHECKED
  :: atomic { !dead && db.session==NOROW -> check(); rewriteSessionRow() }
#endif
  od
}

proctype Owner() { byte seen;
  atomic { if :: !dead && !ended && connected[OWNER] && !incident -> deciding=OPEN; branch=PREPARED :: dead || ended -> goto over fi };
  atomic { if :: dead -> goto over :: !dead && deciding==OPEN -> deciding=SENT :: else -> goto back fi };
  atomic {
    if
    :: dead -> goto over
    :: !dead && reply==DONE -> goto commit
    :: !dead && reply==UNDONE -> goto back
    :: !dead                                           /* no reply, or the warning that the wait was cancelled */
    fi };
#ifdef BUG_MARKEARLY           /* the id of a commit that is not acknowledged is reported */
  atomic { if :: made -> raiseMark() :: else fi };
#endif
  atomic { if :: !dead && !connected[OWNER] -> connected[OWNER]=1; check() :: else fi };
  atomic { if :: !dead && ANSWERS(OWNER) -> ask(OWNER) :: skip fi };
  atomic { if :: seen!=NOROW -> confirm(OWNER) :: else fi };
  atomic {
    if
    :: dead -> seen=NOROW; goto over
    :: !dead && (seen==COMMITTED || seen==ABORTED && committed) -> seen=NOROW; goto commit
    :: !dead && seen==ABORTED && !committed -> seen=NOROW; goto back
    :: !dead && seen==NOROW -> told=UNKNOWN; passed=1; goto over
    fi };
commit:
  atomic { if :: dead -> goto over :: else -> told=DONE; if :: branch==PREPARED -> branch=DONE :: skip fi fi };
  atomic { if :: !dead -> report=1; passed=1 :: else fi; goto over };
back:
  atomic { if :: !dead -> told=UNDONE; passed=1; if :: branch==PREPARED -> branch=UNDONE :: skip fi :: else fi };
over: skip
}

#define ATOMIC ((branch!=DONE || db.work) && (branch!=UNDONE || !db.work))
#define TRUTHFUL ((told!=DONE || db.work && branch!=UNDONE) && (told!=UNDONE || !db.work && branch!=DONE))
#if defined(RESTORE) && !defined(UNREPORTED)
#define NOTCOUNTED (LOST && !committed && !laterReported)
#else
#define NOTCOUNTED 0
#endif

proctype Quiet() {
  timeout -> atomic {
    assert(ATOMIC && TRUTHFUL || opened || NOTCOUNTED);
    assert(ATOMIC && TRUTHFUL || !broughtBack || excused);
#if defined(SYNC) && !defined(SECOND) || defined(DROP)
    assert(!opened);
#elif defined(RESTORE) || defined(EXACT)
    assert(!opened || LOST || broughtBack);
#else
    assert(!opened || promoted);
#endif
    assert(branch!=PREPARED || disturbed);
#ifdef NOWAITING
    assert(branch!=PREPARED || opened);
#endif
#ifdef ASGROUP
    assert(told!=DONE || branch!=UNDONE);
#endif
#ifdef COVER1                  /* a commit of the primary is lost, and everything is rolled back with no incident */
    assert(!(LOST && branch==UNDONE && denied && !opened));
#endif
#ifdef COVER2                  /* a commit whose wait was ended is confirmed by the agent, and survives the failover */
    assert(!(reply==NOTHING && dead && branch==DONE && promoted && db.work));
#endif
#ifdef COVER3                  /* the operator brings the newest state back, and the branch that waited is committed */
    assert(!(broughtBack && question && branch==DONE && !reported));
#endif
#ifdef COVER4                  /* the operator accepts the loss, and the branch that waited is rolled back */
    assert(!(opened && LOST && denied && !excused && branch==UNDONE));
#endif
#ifdef COVER5                  /* the session's row was written again, and the absence of a decision is not believed */
    assert(!(db.session==REWRITTEN && db.work && told==UNKNOWN && branch==PREPARED));
#endif
  }
}

init { atomic {
  db.session=COMPLETE;
#if defined(SYNC) || defined(DROP)
  copy.session=COMPLETE; far.session=COMPLETE;
#endif
#ifndef DROP
  if :: followed=1 :: skip fi;
#endif
  connected[OWNER]=1; connected[AGENT]=1; checked=1;
  run Database(); run Faults(); run Death(); run Group(); run Agent(); run Pool(); run Owner(); run Quiet() } }

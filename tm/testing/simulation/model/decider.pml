/* decider.pml: a transaction that one of its databases decides, in its own commit.
 *
 * Branches 0 and 1 are prepared; branch 2 is not, in one of two databases in which the session decides. Its transaction writes a row for
 * the gtrid and commits, in one message: that is the decision, and the group hears nothing. Whoever has to know later asks by writing:
 * he inserts a row that says ABORTED, and the unique key lets the first one stand. The agent of a prepared branch asks the group, which
 * passes the question on to the agent of every database in which the session decides; one COMMITTED is the outcome, and ABORTED it
 * is when all of them have said "not here". The group's own ABORTED (the session's end, the watermark, an operator) proves nothing of
 * such a transaction. Its owner may also leave it to the group, with all three branches prepared: a lock came in, or the group has not
 * confirmed where the session decides. Messages are late or lost, the client dies, or is taken for dead while it works.
 *
 * No database loses a commit here, so the row may go as soon as every branch is committed. standby.pml and handover.pml add failovers
 * and restores, and show why it has to stay until the group has acknowledged the commit.
 *
 * ASSERTED, when nothing can happen any more:
 *   all branches are committed, or none is;
 *   nothing is prepared;
 *   what the application was told is so, and a living one was told something.
 *
 * MODES      KNOWN the group knows where the session decides, and no operator interferes
 *            CUT   the owner's connection to the leader closes, whether the owner is dead or not. Before the session ends, the leader
 *                  aborts a transaction with a prepared branch, so that the databases are asked and agents finish it
 * PLANTED    see the table in README.md.
 * COVERn     asserts that something interesting never happens, and must fail too.
 */

/* a branch */
#define WORKING  0
#define PREPARED 1
#define DONE     2
#define UNDONE   3

/* a row of the gtrid */
#define NOROW     0
#define COMMITTED 1
#define ABORTED   2

/* what a database in which the session decides has said; what an application was told */
#define NOTHING 0
#define NOTHERE 4
#define UNKNOWN 5

byte br[3];
bit prepare[3];                /* PREPARE is on its way */
byte row[2];                   /* in each database in which the session decides */
bit at;                        /* in which of them branch 2 is */
bit decide, held;              /* INSERT and COMMIT are on their way; the row is written, and its transaction has not ended */
byte answer;                   /* of the two */

/* ---- the ledger */
bit in[2];                     /* where the session decides, as far as it was told */
bit ended, closed;             /* the session; its watermark has passed the transaction */
byte outcome;                  /* NOROW: nothing is decided here */
bit question, commitSent, wish;
#ifdef CUT
bit early;                     /* the leader has aborted the transaction because its owner was disconnected */
#endif
byte said[2];

/* ---- the owner, and ghosts */
bit dead, mayEnd, mayDie;
byte told;
#define LIVING (!dead)

#define ABORTEDHERE (outcome==ABORTED || outcome==NOROW && (ended || closed))
#define PENDINGHERE (outcome==NOROW && !ended && !closed)

/* asks by writing, and waits for whoever holds the key: RecoverableResource.decidedToCommit */
inline ask(k, result) {
#ifdef BUG_READ
  atomic { if :: row[k]==COMMITTED -> result=COMMITTED :: else -> result=NOTHERE fi }
#else
  atomic { !(held && k==at) ->
    if :: row[k]==COMMITTED -> result=COMMITTED :: row[k]==ABORTED -> result=NOTHERE :: row[k]==NOROW -> row[k]=ABORTED; result=NOTHERE fi }
#endif
}

#ifdef BUG_ONEISENOUGH         /* the first that says "not here" settles it */
#define NOWHERE (said[0]==NOTHERE || said[1]==NOTHERE || !in[0] && !in[1])
#else
#define NOWHERE ((said[0]==NOTHERE || !in[0]) && (said[1]==NOTHERE || !in[1]))
#endif

proctype Ledger() {
end: do
  :: atomic { commitSent && PENDINGHERE -> outcome=COMMITTED }
  :: atomic { wish && PENDINGHERE -> wish=0; outcome=ABORTED }       /* an operator's */
#ifdef CUT                     /* the agent may have listed the branch at any earlier time */
  :: atomic { PENDINGHERE && (br[0]!=WORKING || br[1]!=WORKING) -> outcome=ABORTED; early=1;
#ifdef BUG_CUTISFINAL          /* a closed connection is taken for proof that no database commits */
       question=1; said[0]=NOTHERE; said[1]=NOTHERE;
#endif
     }
#endif
  :: atomic { mayEnd && !ended -> mayEnd=0; ended=1 }
  :: atomic { dead && !ended -> ended=1 }
  :: atomic { question && outcome!=COMMITTED && (said[0]==COMMITTED || said[1]==COMMITTED) -> outcome=COMMITTED }
  od
}

proctype Database(byte i) {    /* a late PREPARE may land after its owner's death; other work ends with its connection */
end: do
  :: atomic { prepare[i] && br[i]==WORKING -> prepare[i]=0; if :: br[i]=PREPARED :: br[i]=UNDONE fi }
  :: atomic { dead && !prepare[i] && br[i]==WORKING && !(i==2 && (decide || held)) -> br[i]=UNDONE }
  od
}

proctype Decider() {
end: do
  :: atomic { decide && br[2]==WORKING && !held && row[at]==NOROW -> held=1 }
#ifdef BUG_GOESON              /* the row is refused, and COMMIT is carried out all the same */
  :: atomic { decide && br[2]==WORKING && !held && row[at]!=NOROW -> decide=0; br[2]=DONE; answer=DONE }
#else
  :: atomic { decide && br[2]==WORKING && !held && row[at]!=NOROW -> decide=0; br[2]=UNDONE; answer=UNDONE;
#ifdef COVER1                  /* a client that was taken for dead goes on, and is refused by the row */
       assert(dead);
#endif
     }
#endif
  :: atomic { held -> held=0; decide=0; if :: br[2]=DONE; row[at]=COMMITTED; answer=DONE :: br[2]=UNDONE; answer=UNDONE fi }
  od
}

/* of the database with branch i: what the group says is read here, and acted upon at any later time */
proctype Agent(byte i) { byte what;
end: do
  :: atomic { br[i]==PREPARED && outcome==COMMITTED -> what=DONE }; goto act
  :: atomic { br[i]==PREPARED && ABORTEDHERE && !question -> question=1 }
#ifdef BUG_GROUP               /* what the group does not know is aborted, as for other transactions */
  :: atomic { br[i]==PREPARED && ABORTEDHERE -> what=UNDONE }; goto act
#else
  :: atomic { br[i]==PREPARED && question && outcome!=COMMITTED && NOWHERE -> what=UNDONE }; goto act
#endif
  od;
act: atomic {
    if :: br[i]==PREPARED -> br[i]=what;
#ifdef COVER2                  /* an agent commits a branch of a dead client, for a database has said so */
          assert(!(what==DONE && dead && row[at]==COMMITTED && !commitSent));
#endif
#ifdef COVER4                  /* with CUT: an agent commits a branch while the session of its living owner goes on */
          assert(!(what==DONE && early && !ended && !dead));
#endif
       :: else fi; what=0 };
  goto end
}

/* of a database in which the session decides */
proctype Settler(byte k) { byte what;
end: do
  :: atomic { question && in[k] && said[k]==NOTHING -> skip }; ask(k, what); atomic { said[k]=what; what=0 }
  od
}

#define ALLDONE (br[0]==DONE && br[1]==DONE)
#define NONELEFT (ended && br[0]>=DONE && br[1]>=DONE && br[2]>=DONE)

proctype Sweep() {             /* rows that their owner has not removed */
end: do
#ifdef BUG_SWEPT               /* the group knows of no commit, so the row is taken for done with */
  :: atomic { ended && ABORTEDHERE && row[at]==COMMITTED -> row[at]=NOROW }
#else
  :: atomic { (outcome==COMMITTED || NONELEFT) && row[at]==COMMITTED -> row[at]=NOROW }
#endif
#ifdef BUG_TOMBSTONEGOES       /* an ABORTED row goes while the transaction may still commit */
  :: atomic { row[at]==ABORTED -> row[at]=NOROW }
#else
  :: atomic { row[at]==ABORTED && br[2]>=PREPARED -> row[at]=NOROW }
#endif
  od
}

#define VOTED(i) (br[i]!=WORKING)

proctype Owner() { byte result; bit known;
  atomic { known=in[at]; prepare[0]=1; prepare[1]=1 };
#ifndef BUG_NOTALLVOTES        /* decided before every vote is in */
  if
  :: atomic { LIVING && br[0]==PREPARED && br[1]==PREPARED -> skip }
  :: atomic { LIVING && VOTED(0) && VOTED(1) && (br[0]==UNDONE || br[1]==UNDONE) -> goto back }
  :: atomic { LIVING -> goto back }                    /* a vote without an answer */
  :: atomic { dead -> goto over }
  fi;
#endif
  if
  :: atomic { LIVING && known -> skip }
#ifdef BUG_UNTOLD              /* decides where the group does not know that the session decides */
  :: atomic { LIVING -> skip }
#endif
#ifdef BUG_TOLDLATE            /* the group is told where, and not asked whether this one may still be decided */
  :: atomic { LIVING && !ended -> in[at]=1 }
#else
  :: atomic { LIVING && PENDINGHERE -> in[at]=1 }
#endif
  :: atomic { LIVING -> goto group }
  :: atomic { dead -> goto over }
  fi;
  atomic { if :: LIVING -> decide=1 :: else -> goto over fi };
  if
  :: atomic { LIVING && answer==DONE -> told=DONE; goto commit }
  :: atomic { LIVING && answer==UNDONE -> goto back }
  :: atomic { LIVING -> skip }                         /* no answer: asked over another connection */
  :: atomic { dead -> goto over }
  fi;
  ask(at, result);
#ifdef BUG_GROUPNOTASKED       /* "not here" is believed, though agents may have finished it all and removed the row */
#define BYAGENTS 0
#else
#define BYAGENTS (outcome==COMMITTED)
#endif
  atomic { if :: LIVING && (result==COMMITTED || BYAGENTS) -> told=DONE; result=0; goto commit
              :: LIVING && result==NOTHERE && !BYAGENTS -> result=0; goto back
              :: else -> result=0; goto over fi };
commit:                        /* a branch whose commit is not confirmed is handed to the group */
  atomic { if :: LIVING && br[0]==PREPARED -> br[0]=DONE :: skip fi };
#ifdef BUG_ROWGOESEARLY
  atomic { if :: LIVING && row[at]==COMMITTED -> row[at]=NOROW :: else fi };
#endif
  atomic { if :: LIVING && br[1]==PREPARED -> br[1]=DONE :: skip fi };
  atomic { if :: LIVING && ALLDONE && row[at]==COMMITTED -> row[at]=NOROW
              :: LIVING -> commitSent=1;
#ifdef BUG_HANDEDOVER          /* the row goes before the group has taken the decision over */
                 row[at]=NOROW
#endif
              :: dead -> goto over fi };
  goto over;
group:
  atomic { prepare[2]=1 };
  if
  :: atomic { LIVING && br[2]==PREPARED -> commitSent=1 }
  :: atomic { LIVING && br[2]==UNDONE -> goto back }
  :: atomic { dead -> goto over }
  fi;
  if
  :: atomic { LIVING && outcome==COMMITTED -> told=DONE }
  :: atomic { LIVING && outcome!=COMMITTED && ABORTEDHERE -> told=UNDONE }
  :: atomic { LIVING -> told=UNKNOWN }
  :: atomic { dead -> goto over }
  fi;
  goto over;
back:                          /* branch 2 first, and verified: nothing is committed, and nothing will be */
  atomic { if :: LIVING -> if :: br[2]==WORKING || br[2]==PREPARED -> br[2]=UNDONE :: else fi; told=UNDONE :: else -> goto over fi };
  atomic { if :: LIVING && br[0]==PREPARED -> br[0]=UNDONE :: skip fi };
  atomic { if :: LIVING && br[1]==PREPARED -> br[1]=UNDONE :: skip fi };
over: atomic { if :: LIVING -> closed=1 :: else fi }
}

proctype Death() { if :: atomic { mayDie -> mayDie=0; dead=1 } :: atomic { !mayDie -> skip } fi }

proctype Quiet() {
  timeout -> atomic {
    assert((br[0]==DONE)==(br[2]==DONE) && (br[1]==DONE)==(br[2]==DONE));
    assert(br[0]!=PREPARED && br[1]!=PREPARED && br[2]!=PREPARED);
    assert(told!=DONE || br[2]==DONE);
    assert(told!=UNDONE || br[2]!=DONE);
    assert(dead || told!=NOTHING);
#ifdef COVER3                  /* the group was told COMMITTED after it had taken the transaction for aborted */
    assert(!(outcome==COMMITTED && !commitSent));
#endif
  }
}

init { atomic {
#ifdef KNOWN
  in[0]=1; in[1]=1;
#else
  if :: at=0 :: at=1 fi; if :: in[0]=1 :: skip fi; if :: in[1]=1 :: skip fi; if :: wish=1 :: skip fi;
#endif
  if :: mayEnd=1 :: skip fi; if :: mayDie=1 :: skip fi;
  run Ledger(); run Database(0); run Database(1); run Database(2); run Decider(); run Agent(0); run Agent(1); run Agent(2);
  run Settler(0); run Settler(1); run Sweep(); run Owner(); run Death(); run Quiet() } }

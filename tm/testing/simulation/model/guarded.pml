/* guarded.pml: a transaction that one of its databases decides, under a lock of its own.
 *
 * Branch 0 is prepared; branch 1 decides, in one of two databases in which the session decides, as in decider.pml. The group is not asked
 * before the commit, so the lock may not pass on as long as a database may commit. It passes on when the owner has reported the end; when
 * every database in which the session decides has been asked by writing, and none has committed; or, where one has, when the database of
 * branch 0 has been looked through after that and has it prepared no more. Until then the lock stays, whether the session has ended, an
 * operator has taken the lock away, or the owner has given up an answer. The next holder reads both rows once it has the lock.
 *
 * ASSERTED, when nothing can happen any more:
 *   both branches are committed, or none is, and nothing is prepared;
 *   the lock has passed on, and the next holder has read what is there for good;
 *   what the application was told is so.
 *
 * MODES      CUT   the leader aborts the transaction because its owner's connection has closed, as in decider.pml
 *            SESS  the lock belongs to the session. It passes on at once when it is lost, unless the owner has announced the commit;
 *                  an announcement is refused if the lock is lost. Once the lock is back with a living holder, that one may read too
 * PLANTED    see the table in README.md.
 * COVERn     asserts that something interesting never happens, and must fail too.
 */

/* a branch */
#define WORKING  0
#define PREPARED 1
#define DONE     2
#define UNDONE   3

/* a row of the gtrid, and the group's outcome */
#define NOROW     0
#define COMMITTED 1
#define ABORTED   2

/* what a database in which the session decides has said; what an application was told */
#define NOTHING 0
#define NOTHERE 4
#define UNKNOWN 5

byte br[2];
bit prepare;                   /* PREPARE is on its way */
byte row[2];                   /* in each database in which the session decides */
bit at;                        /* in which of them branch 1 is */
bit decide, held;              /* INSERT and COMMIT are on their way; the row is written, and its transaction has not ended */
byte answer;

/* ---- the ledger */
bit in[2];                     /* where the session decides, as far as it was told */
bit ended, taken, unknown;     /* the session; the lock, by an operator; the owner has given up an answer */
byte outcome;
bit question, left, look, looked;
byte said[2];
bit free;                      /* the lock has passed on */
#ifdef SESS
bit announce, kept;            /* the announcement is on its way; it was taken */
#endif

/* ---- messages of the owner, each delivered later or never */
bit sayDone, sayLeft, sayAborted, sayUnknown;

/* ---- the owner, the next holder, and ghosts */
bit dead, mayEnd, mayDie, wish, has, goesOn;
byte told, saw0, saw1;
#define LIVING (!dead)
#ifdef CUT
bit early;
#define LOST (ended || taken || unknown || early)
#else
#define LOST (ended || taken || unknown)
#endif

inline ask(k, result) {        /* asks by writing, and waits for whoever holds the key */
  atomic { !(held && k==at) ->
    if :: row[k]==COMMITTED -> result=COMMITTED :: row[k]==ABORTED -> result=NOTHERE :: row[k]==NOROW -> row[k]=ABORTED; result=NOTHERE fi }
}

#ifdef BUG_ONEISENOUGH         /* the first that says "not here" settles it */
#define NOWHERE (said[0]==NOTHERE || said[1]==NOTHERE || !in[0] && !in[1])
#else
#define NOWHERE ((said[0]==NOTHERE || !in[0]) && (said[1]==NOTHERE || !in[1]))
#endif

proctype Ledger() {
end: do
  :: atomic { mayEnd && !ended -> mayEnd=0; ended=1 }
  :: atomic { dead && !ended -> ended=1 }
  :: atomic { wish && !free && outcome==NOROW -> wish=0; taken=1 }
  :: atomic { sayUnknown -> sayUnknown=0; if :: outcome==NOROW -> unknown=1 :: else fi }
#ifdef CUT
  :: atomic { !LOST && outcome==NOROW && br[0]!=WORKING -> early=1 }
#ifdef BUG_CUTFREES            /* the lock passes on with the leader's abort */
  :: atomic { early && !free && outcome==NOROW -> free=1 }
#endif
#endif
#ifdef SESS
  :: atomic { announce -> announce=0;
#ifdef BUG_UNCHECKED           /* an announcement is taken though the lock is lost */
       kept=1
#else
       if :: !LOST && outcome==NOROW -> kept=1 :: else fi
#endif
     }
  :: atomic { LOST && !kept && !free -> free=1 }
#endif
#ifdef BUG_ENDFREES            /* a lock goes with its session, as one does that no database relies on */
  :: atomic { ended && !free && outcome==NOROW -> free=1 }
#endif
#ifdef BUG_FORCEFREES          /* an operator frees it at once */
  :: atomic { taken && !free && outcome==NOROW -> free=1 }
#endif
#ifdef BUG_UNKNOWNFREES        /* an abort is taken for certain, though its owner did not hear what the database did */
  :: atomic { unknown && !free && outcome==NOROW -> outcome=ABORTED; free=1 }
#endif
  :: atomic { LOST && !question && outcome==NOROW -> question=1 }
  :: atomic { question && outcome==NOROW && NOWHERE -> outcome=ABORTED; free=1 }
  :: atomic { question && outcome==NOROW && (said[0]==COMMITTED || said[1]==COMMITTED) -> outcome=COMMITTED;
#ifdef BUG_NOTLOOKED           /* the decision frees it, though another branch may still be prepared */
       free=1;
#endif
       look=1 }
  :: atomic { look && looked && !free -> free=1 }
  :: atomic { sayAborted -> sayAborted=0; if :: outcome==NOROW -> outcome=ABORTED; free=1 :: else fi }
  :: atomic { sayDone -> sayDone=0; if :: outcome!=COMMITTED -> outcome=COMMITTED :: else fi; free=1 }
  :: atomic { sayLeft -> sayLeft=0; outcome=COMMITTED; left=1 }
  :: atomic { left && br[0]==DONE && !free -> free=1 }   /* reported by whoever finished it */
  od
}

proctype Databases() {
end: do
  :: atomic { prepare && br[0]==WORKING -> prepare=0; if :: br[0]=PREPARED :: br[0]=UNDONE fi }
  :: atomic { dead && !prepare && br[0]==WORKING -> br[0]=UNDONE }
  :: atomic { dead && br[1]==WORKING && !decide && !held -> br[1]=UNDONE }
  :: atomic { decide && br[1]==WORKING && !held && row[at]==NOROW -> held=1 }
  :: atomic { decide && br[1]==WORKING && !held && row[at]!=NOROW -> decide=0; br[1]=UNDONE; answer=UNDONE;
#ifdef COVER1                  /* an owner that lost its lock is refused by the database */
       assert(!taken);
#endif
     }
  :: atomic { held -> held=0; decide=0; if :: br[1]=DONE; row[at]=COMMITTED; answer=DONE :: br[1]=UNDONE; answer=UNDONE fi }
  od
}

proctype Agent() { byte what;  /* of the database with branch 0 */
end: do
  :: atomic { br[0]==PREPARED && outcome==COMMITTED -> what=DONE }; goto act
  :: atomic { br[0]==PREPARED && outcome==ABORTED -> what=UNDONE }; goto act
#ifdef BUG_LOOKEDBEFORE        /* a look from before the decision was known counts */
  :: atomic { LOST && !looked && br[0]!=PREPARED -> looked=1 }
#else
  :: atomic { look && !looked && br[0]!=PREPARED -> looked=1;
#ifdef COVER2                  /* a lock waits for a look, after its holder died between its commits */
       assert(!(dead && br[0]==DONE && !free));
#endif
     }
#endif
  od;
act: atomic { if :: br[0]==PREPARED -> br[0]=what :: else fi; what=0 }; goto end
}

proctype Settler(byte k) { byte what;
end: do
  :: atomic { question && in[k] && said[k]==NOTHING -> skip }; ask(k, what); atomic { said[k]=what; what=0 }
  od
}

proctype Next() {
  atomic { free -> has=1; saw0=br[0]; saw1=br[1] }
}

#define VOTED (br[0]!=WORKING)

#ifdef SESS
proctype Holder() {            /* its thread reads again under the lock, unless it has given it up */
  atomic { goesOn -> assert(br[1]!=WORKING && (br[0]==DONE)==(br[1]==DONE)) }
}
#endif

proctype Owner() { byte result;
#if defined(SESS) && !defined(BUG_UNANNOUNCED)
  atomic { announce=1 };
  if
  :: atomic { LIVING && kept -> skip }
  :: atomic { LIVING -> goto back }                    /* refused, or no answer */
  :: atomic { dead -> goto over }
  fi;
#endif
  atomic { prepare=1 };
  if
  :: atomic { LIVING && br[0]==PREPARED -> skip }
  :: atomic { LIVING -> goto back }                    /* a NO, or no answer */
  :: atomic { dead -> goto over }
  fi;
  if
  :: atomic { LIVING && in[at] -> skip }
#ifdef BUG_TOLDLATE            /* the group is told where, and not asked whether this one may still be decided */
  :: atomic { LIVING && !ended -> in[at]=1 }
#else
  :: atomic { LIVING && !LOST && outcome==NOROW -> in[at]=1 }
#endif
  :: atomic { LIVING -> goto back }
  :: atomic { dead -> goto over }
  fi;
  atomic { if :: LIVING -> decide=1 :: else -> goto over fi };
  if
  :: atomic { LIVING && answer==DONE -> told=DONE; goto commit }
  :: atomic { LIVING && answer==UNDONE -> goto back }
  :: atomic { LIVING -> skip }                         /* no answer: asked over another connection */
  :: atomic { LIVING -> told=UNKNOWN; sayUnknown=1; goto over }  /* which has none either */
  :: atomic { dead -> goto over }
  fi;
  ask(at, result);
  atomic { if :: LIVING && (result==COMMITTED || outcome==COMMITTED) -> told=DONE; result=0; goto commit
              :: LIVING && result==NOTHERE && outcome!=COMMITTED -> result=0; goto back
              :: else -> result=0; goto over fi };
commit:
  atomic { if :: LIVING && br[0]==PREPARED -> br[0]=DONE :: skip fi };
  atomic { if :: LIVING && br[0]==DONE -> if :: sayDone=1 :: skip fi; if :: row[at]==COMMITTED -> row[at]=NOROW :: skip fi
              :: LIVING && br[0]!=DONE ->
#ifdef BUG_LEFTISDONE          /* the end is reported though a branch is left to the agents */
                 sayDone=1
#else
                 sayLeft=1
#endif
              :: dead -> skip fi };
  goto over;
back:                          /* branch 1 first, and verified: it is not committed, and won't be */
  atomic { if :: LIVING -> if :: br[1]==WORKING && !decide -> br[1]=UNDONE :: else fi; told=UNDONE :: else -> goto over fi };
  atomic { if :: LIVING && br[0]==PREPARED -> br[0]=UNDONE :: skip fi };
  atomic { if :: LIVING -> sayAborted=1 :: else fi };
over:
#ifdef SESS
#ifdef BUG_GOESON              /* the thread keeps the lock though a branch is left or the outcome is unknown */
  atomic { goesOn=LIVING && told!=UNDONE };
#else
  atomic { goesOn=LIVING && told==DONE && br[0]==DONE };
#endif
#endif
  atomic { if :: LIVING -> mayEnd=1 :: else fi }       /* its session ends some day */
}

proctype Death() { if :: atomic { mayDie -> mayDie=0; dead=1 } :: atomic { !mayDie -> skip } fi }

proctype Quiet() {
  timeout -> atomic {
    assert((br[0]==DONE)==(br[1]==DONE) && br[0]!=PREPARED);
    assert(free && has);
    assert((saw0==DONE)==(br[0]==DONE) && (saw1==DONE)==(br[1]==DONE));
    assert(told!=DONE || br[1]==DONE);
    assert(told!=UNDONE || br[1]!=DONE);
  }
}

init { atomic {
  if :: at=0 :: at=1 fi; if :: in[0]=1 :: skip fi; if :: in[1]=1 :: skip fi; if :: wish=1 :: skip fi;
  if :: mayEnd=1 :: skip fi; if :: mayDie=1 :: skip fi;
  run Ledger(); run Databases(); run Agent(); run Settler(0); run Settler(1); run Next(); run Owner(); run Death(); run Quiet();
#ifdef SESS
  run Holder()
#endif
} }

/* The admission of calls in a leader's memory. One transaction sends calls to two instances of a service. Any call may be repeated at
 * either instance, and the owner may ask to commit at any time. Leaders change, and a deposed one goes on answering from its memory
 * and its old ledger. A session may end at any time, or withdraw when it has no work. Answers, reports and releases are delayed or lost.
 *
 * No call works twice. No instance works while the other one works or has written. If the transaction commits, every instance that
 * has worked is among the joins that the decision names; joined.pml shows that those have voted. A call that a deposed leader admits
 * after the commit is the exception: the owner has not waited for that call, and its instance rolls the work back and reports that.
 *
 * LEADERS and ARRIVALS set the scope. CALM leaves out the commit and the end of sessions.
 *
 * NOWAIT: a new leader does not wait for reports. STALEADMISSION: an instance accepts the admission of a leader before the one that it
 * has reported to. ENDISREPORT: a session that ends without a report counts as having had no work. ENDFORGOTTEN: the end of a session
 * under an earlier leader is not remembered. STALESTART: a deposed leader admits calls of a transaction that began under its successor.
 * NOTCLOSED: calls are admitted while the decision is on its way into the log. DEADJOIN: the logged join of an ended session is
 * ignored. RELEASESALL: a release also covers later calls. RELEASESBUSY: an instance releases while it serves a call.
 * WITHDRAWSBUSY: a session withdraws although it has work. COVER1: a commit with calls under two leaders. COVER2: both instances work. */
#ifndef LEADERS
#define LEADERS 2
#endif
#ifndef ARRIVALS
#define ARRIVALS 2
#endif
#define NONE 9
#define PENDING 0
#define COMMITTED 1
#define ABORTED 2

/* The ledger. The transaction's start index lies in the term of the leader "start". */
byte current, start = NONE, outcome, endedSinceStart;
bit alive[2] = 1, serves[2] = 1, decidedJoin[2];

/* A leader's memory. "calls" is a set of bits. A request has the number of the arrival that has caused it. */
typedef Memory { byte calls, since[2], released[2]; bit member[2], unreported[2], lost, closed, proposed }
Memory leader[LEADERS];

/* An instance. */
typedef Instance { byte epoch, calls, since, released, present; bit joined, written, worked }
Instance at[2];

byte arrivals, done, working[2], workedUnder;
#define HOLDS(l, i) (leader[l].since[i] > leader[l].released[i])
#define OLD(l) (start < l)
#define WAITS(l) (OLD(l) && (leader[l].unreported[0] || leader[l].unreported[1]))
#define LOST(l) (OLD(l) && leader[l].lost)
#ifdef BUG_NOWAIT
#define KNOWS(l) (start <= l && !LOST(l))
#elif defined(BUG_STALESTART)
#define KNOWS(l) (!WAITS(l) && !LOST(l))
#else
#define KNOWS(l) (start <= l && !WAITS(l) && !LOST(l))
#endif
#ifdef BUG_NOTCLOSED
#define OPEN(l) true
#else
#define OPEN(l) (!leader[l].closed)
#endif

inline anyLeader(l) {
  if
  :: l = current
  :: current > 0 -> l = current - 1
  :: current > 1 -> l = current - 2
  fi
}

/* A deposed leader may have missed the decision and the end of a session. */
proctype Arrival(byte turn) {
  bit i; byte c, l, number;
  atomic {
    start != NONE && arrivals == turn;
    if :: serves[0] -> i = 0 :: arrivals > 0 || !serves[0] -> i = 1 fi;
    if :: c = 0 :: arrivals > 0 -> c = 1 :: arrivals > 1 -> c = 2 fi;
    arrivals++; number = arrivals; at[i].present++
  };
  atomic {
    anyLeader(l);
    if
    :: KNOWS(l) && OPEN(l) && (l < current || (outcome == PENDING && alive[i] && serves[i])) &&
       !(leader[l].calls & (1 << c)) && !HOLDS(l, 1 - i) ->
       leader[l].member[i] = 1; leader[l].calls = leader[l].calls | (1 << c);
       if :: number > leader[l].since[i] -> leader[l].since[i] = number :: else fi
    :: else -> goto leave
    fi
  };
  atomic {
    if
#ifdef BUG_STALEADMISSION
    :: true ->
#else
    :: l >= at[i].epoch ->
#endif
       at[i].epoch = l; at[i].joined = 1; at[i].calls = at[i].calls | (1 << c);
       if :: number > at[i].since -> at[i].since = number :: else fi;
       assert(!(done & (1 << c)));
       assert(working[1 - i] == 0 && !at[1 - i].written);
       assert(outcome != COMMITTED || decidedJoin[i] || l < current);
#ifdef COVER1
       workedUnder = workedUnder | (1 << l);
#endif
       done = done | (1 << c); working[i]++; at[i].worked = 1; l = 0; c = 0; number = 0;
#ifdef COVER2
       assert(!at[1 - i].worked)
#endif
    :: true -> goto leave /* The answer is lost. */
    fi
  };
  atomic {
    working[i]--;
    if :: at[i].written = 1 :: skip fi;
leave:
    at[i].present--; i = 0; c = 0; l = 0; number = 0
  }
}

#ifdef BUG_RELEASESBUSY
#define UNUSED(i) (at[i].joined && !at[i].written)
#else
#define UNUSED(i) (at[i].joined && !at[i].written && at[i].present == 0)
#endif

proctype Release() {
  bit i; byte l, through;
  atomic {
    if :: UNUSED(0) -> i = 0 :: UNUSED(1) -> i = 1 fi;
    through = arrivals; at[i].released = through
  };
  atomic {
    anyLeader(l);
#ifdef BUG_RELEASESALL
    through = ARRIVALS;
#endif
    if :: leader[l].member[i] && through > leader[l].released[i] -> leader[l].released[i] = through :: else fi;
    i = 0; l = 0; through = 0
  }
}

proctype Reporter(bit i) {
  byte l, calls, since, released; bit joined;
end:
  do
  :: atomic {
       leader[current].unreported[i] -> l = current;
       if :: l > at[i].epoch -> at[i].epoch = l :: else fi;
       joined = at[i].joined; calls = at[i].calls; since = at[i].since; released = at[i].released
     };
     atomic {
       if
       :: leader[l].unreported[i] && alive[i] ->
          leader[l].unreported[i] = 0;
          if
          :: joined -> leader[l].member[i] = 1; leader[l].calls = leader[l].calls | calls;
             if :: since > leader[l].since[i] -> leader[l].since[i] = since :: else fi;
             if :: released > leader[l].released[i] -> leader[l].released[i] = released :: else fi
          :: else
          fi
       :: else
       fi;
       l = 0; joined = 0; calls = 0; since = 0; released = 0
     }
  od
}

proctype Group() {
  bit i;
end:
  do
  :: atomic { start == NONE -> start = current }
  :: atomic { start == NONE && current > 0 -> start = current - 1 } /* The owner has not heard of the new leader yet. */
  :: atomic {
       current < LEADERS - 1 -> current++;
       leader[current].unreported[0] = alive[0] && serves[0]; leader[current].unreported[1] = alive[1] && serves[1];
#ifndef BUG_ENDFORGOTTEN
       leader[current].lost = endedSinceStart
#endif
     }
#ifndef CALM
  :: atomic {
       alive[0] && alive[1] && start != NONE -> if :: i = 0 :: i = 1 fi;
       alive[i] = 0;
       if :: serves[i] -> endedSinceStart = 1 :: else fi;
#ifndef BUG_ENDISREPORT
       if :: leader[current].unreported[i] -> leader[current].lost = 1 :: else fi;
#endif
       leader[current].unreported[i] = 0; i = 0
     }
#ifdef BUG_WITHDRAWSBUSY
  :: atomic { serves[0] && alive[0] -> serves[0] = 0; leader[current].unreported[0] = 0 }
#else
  :: atomic { serves[0] && alive[0] && !at[0].joined && at[0].present == 0 -> serves[0] = 0; leader[current].unreported[0] = 0 }
#endif
  /* The leader has the votes of all that it knows, and proposes their joins and the decision. */
  :: atomic {
       start != NONE && outcome == PENDING && KNOWS(current) && !leader[current].proposed ->
       leader[current].closed = 1; leader[current].proposed = 1;
       decidedJoin[0] = leader[current].member[0]; decidedJoin[1] = leader[current].member[1]
     }
  :: atomic {
       outcome == PENDING && leader[current].proposed ->
       if
#ifdef BUG_DEADJOIN
       :: true -> decidedJoin[0] = decidedJoin[0] && alive[0]; decidedJoin[1] = decidedJoin[1] && alive[1];
#else
       :: (decidedJoin[0] && !alive[0]) || (decidedJoin[1] && !alive[1]) -> outcome = ABORTED
       :: else ->
#endif
          outcome = COMMITTED;
          assert((!at[0].worked || decidedJoin[0]) && (!at[1].worked || decidedJoin[1]));
#ifdef COVER1
          assert(workedUnder != 3)
#endif
       fi
     }
#endif
  od
}

init {
  atomic {
    run Group(); run Reporter(0); run Reporter(1); run Release();
    run Arrival(0); run Arrival(1);
#if ARRIVALS > 2
    run Arrival(2)
#endif
  }
}

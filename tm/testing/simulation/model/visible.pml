/* The owner's wait for phase two of the sessions that joined. COMMIT is decided, and two joined sessions each have a prepared branch.
 * Session 0 is of this release and has sent a receipt. Session 1 may be of an earlier release, which acknowledges nothing. A session may
 * end, may fail to commit its branch, and may miss the outcome. Acknowledgements may be lost, and the leader changes twice at most.
 *
 * When the leader answers that phase two is over, every branch is committed, and session 0 has run its synchronizations or has ended.
 * When all is quiet, the owner has that answer.
 *
 * UNKNOWNVISIBLE: a session that no longer knows the transaction says that its work is visible. EMPTYJOINS: a new leader, which knows no
 * joins, takes all of them for acknowledged. LEDGERONLY: finished branches are enough although the session acknowledges. NOTTOLDAGAIN:
 * a new leader does not ask for the acknowledgements again. COVER1: the wait ends by acknowledgements alone. */
#define WAITING 0
#define CALLBACKS 1
#define DONE 2
#define NONE 0
#define IDLE 1
#define VISIBLE 2

bit committed[2], reported[2], ended[2], sawEnd[2], old[2];
byte phase[2];
byte sent[2], acknowledged[2];   /* under way to the leader; in the leader's memory */
bit knowsJoins = 1, over, lossy = 1;
byte changes;

#ifdef BUG_EMPTYJOINS
#define ALLVISIBLE (!knowsJoins || acknowledged[0] == VISIBLE && acknowledged[1] == VISIBLE)
#else
#define ALLVISIBLE (knowsJoins && acknowledged[0] == VISIBLE && acknowledged[1] == VISIBLE)
#endif
#ifdef BUG_LEDGERONLY
#define CONFIRMED 1
#else
#define CONFIRMED (acknowledged[0] != NONE || ended[0])
#endif

proctype Session(byte s) {
end: do
  :: atomic { !ended[s] && phase[s] == WAITING -> committed[s] = 1; sawEnd[s] = 1; phase[s] = CALLBACKS }
  :: atomic { !ended[s] && phase[s] == WAITING -> phase[s] = CALLBACKS }          /* its database is away: the agent commits */
  :: atomic { !ended[s] && phase[s] == CALLBACKS -> phase[s] = DONE;
       if :: !old[s] -> sent[s] = (sawEnd[s] -> VISIBLE : IDLE) :: else fi }
#ifndef BUG_NOTTOLDAGAIN
  :: atomic { !ended[s] && !old[s] && phase[s] == DONE && !over && sent[s] == NONE && acknowledged[s] == NONE ->
#ifdef BUG_UNKNOWNVISIBLE
       sent[s] = VISIBLE
#else
       sent[s] = IDLE
#endif
     }
#endif
  :: atomic { sent[s] != NONE -> if :: sent[s] > acknowledged[s] -> acknowledged[s] = sent[s] :: else fi; sent[s] = NONE }
  :: atomic { sent[s] != NONE && lossy -> sent[s] = NONE; lossy = 0 }
  :: atomic { !ended[s] && phase[s] != DONE -> ended[s] = 1 }
  /* The agent, and FINISHED from either. */
  :: atomic { !committed[s] && (ended[s] || phase[s] != WAITING) -> committed[s] = 1 }
  :: atomic { committed[s] && !reported[s] -> reported[s] = 1 }
  od
}

proctype Leader() {
end: do
  :: atomic { !over && changes < 2 -> changes++; knowsJoins = 0; acknowledged[0] = NONE; acknowledged[1] = NONE }
  :: atomic { !over && (ALLVISIBLE || reported[0] && reported[1] && CONFIRMED) -> over = 1;
       assert(committed[0] && committed[1]);
       assert(phase[0] == DONE || ended[0]);
#ifdef COVER1
       assert(reported[0] || reported[1]);
#endif
     }
  od
}

proctype Monitor() { timeout -> assert(over) }

init { atomic { if :: old[1] = 1 :: skip fi; run Session(0); run Session(1); run Leader(); run Monitor() } }

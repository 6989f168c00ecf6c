/*
 * Which of two servers is the primary of a resource. The resource is bound to X at first. An application finds Y, or
 * follows the writable server. An agent is connected to X, or follows the writable server too.
 *
 * COPY      Y is a copy, and both accept writes. The agent answers in time, or dies
 * SWITCH    only one server accepts writes at a time, and that changes twice
 * SPLIT     both accept writes, and the agent may be too slow for the application
 *
 * Properties: a copy never becomes the primary while the agent is alive, or after it was refused. A server is refused
 * only if both have accepted writes at the same time. An answer of the agent counts only if it is about the primary.
 */
#define NONE 0
#define X 1
#define Y 2

bool writable[3];

/* the ledger */
byte bound = X, candidate = NONE, version;
bool contested, refused[3], asked, stale;

bool agentAlive = true, wasRefused;

inline refuse() {
#ifdef SWITCH
    assert(false);
#endif
#ifdef COVER2
    assert(false); /* a copy is refused */
#endif
#ifndef BUG_FORGETS
    refused[candidate] = true;
#endif
    wasRefused = true; candidate = NONE; contested = false; version++
}

inline claim(server, seen, waited) {
    if
#ifndef BUG_NOVERSION
    :: seen != version -> skip
    :: else ->
#else
    :: true ->
#endif
        if
        :: server == bound || refused[server] -> skip
        :: server != bound && !refused[server] && server != candidate ->
            candidate = server; contested = false; asked = agentAlive; version++
        :: server == candidate && contested -> refuse()
        :: server == candidate && !contested && (!asked || waited) ->
#ifdef COPY
            assert(!agentAlive && !wasRefused);
#endif
#ifdef COVER1
            assert(server != X); /* the first server becomes the primary again */
#endif
            bound = server; candidate = NONE; stale = agentAlive; asked = false; version++
        :: server == candidate && !contested && asked && !waited -> skip
        fi
    fi
}

/* The server that a connection of this process reaches now; NONE if that accepts no writes. */
inline look(own, found) {
#ifdef SWITCH
    found = (writable[X] -> X : (writable[Y] -> Y : NONE))
#else
    found = own
#endif
}

/* Reads the version first, looks second, and reports third. Anything may happen between the steps. */
active proctype application() {
    byte seen, found;
    do
    :: atomic { version < 8 -> seen = version };
       look(Y, found);
       atomic {
           if
           :: found == NONE -> skip
           :: found != NONE -> claim(found, seen, false)
#ifndef COPY
           :: found != NONE -> claim(found, seen, true)
#endif
           fi;
           seen = 0; found = NONE
       }
    od
}

active proctype agent() {
    byte seen, primary, found, verified = X;
    do
    :: atomic { asked || stale -> seen = version; primary = bound };
       if
       :: primary != verified -> verified = NONE /* it closes its connection */
       :: else -> skip
       fi;
       look(X, found);
       atomic {
           if
#ifndef BUG_NOVERSION
           :: seen != version -> skip
           :: else ->
#else
           :: true ->
#endif
               asked = false; stale = false;
               if
               :: found == bound && candidate != NONE && !contested ->
#ifdef BUG_NOSECONDLOOK
                   refuse()
#else
                   contested = true; version++
#endif
               :: else -> skip
               fi
           fi;
           seen = 0; primary = NONE; found = NONE
       }
    :: atomic { /* an answer about a decision, from the server that it has verified */
           verified != NONE ->
           if
#ifndef BUG_BELIEVESSTALE
           :: stale -> skip
           :: else ->
#else
           :: true ->
#endif
               assert(verified == bound)
           fi
       }
    :: atomic { agentAlive = false; asked = false; stale = false }; break
    od
}

init {
    atomic {
        writable[X] = true;
#ifndef SWITCH
        writable[Y] = true
#endif
    };
#ifdef SWITCH
    writable[X] = false; writable[Y] = true;
    writable[Y] = false; writable[X] = true;
#ifdef THRICE
    writable[X] = false; writable[Y] = true
#endif
#endif
}

/*
 * How a database that has lost commits is noticed. A writer commits branches, each with a marker, and a background step
 * raises its counter row and reports it. After its death a successor, which is another application or the active agent,
 * verifies that row, makes a step, has the ledger forget the row, and deletes it. An agent compares the ledger's counters
 * with the rows.
 *
 * The database's history is a list of states. A failover or a restore goes back to any of them, once, at any moment.
 * Work on the new server does not wait for a check, so the step has to be safe by itself.
 *
 * A living writer repeats its last step if the server has the step before it, unless it is the first, and the commits
 * that it has counted. Every check waits for that.
 *
 * Properties: a lost commit is noticed in the end if its writer lives, or if a step after it was reported, whoever made
 * that step. Nothing is noticed unless the database has lost something.
 */
#define COMMITS 2
#define STATES 10

/* the database: a bit for each commit and for each marker, and the rows of the two writers */
byte commits, markers, row, successorRow;
byte oldCommits[STATES], oldMarkers[STATES], oldRow[STATES], oldSuccessorRow[STATES], states = 1;
bool wentBack;

/* the ledger */
byte known, knownOfSuccessor;
bool incident;

/* the writer */
byte uncounted, stepped, attempts, removable, previous, lastKeys;
bool alive = true;

/* for the properties */
byte made, covered, reported;
bool repeated;

#ifdef BUG_REPEATSBLINDLY
#define PROVEN (row >= previous)
#else
#define PROVEN (row >= previous && (markers & lastKeys) == lastKeys)
#endif
#define REPEATABLE (alive && !incident && row < stepped && PROVEN)

inline log() {
    if
    :: !wentBack ->
        oldCommits[states] = commits; oldMarkers[states] = markers;
        oldRow[states] = row; oldSuccessorRow[states] = successorRow; states++
    :: else
    fi
}

inline notice() {
    assert(wentBack);
#ifdef COVER1
    assert(false); /* a loss is noticed */
#endif
    incident = true
}

active proctype server() {
    byte to;
    if
    :: atomic {
            states > 1 ->
            select(to : 0 .. states - 2);
            commits = oldCommits[to]; markers = oldMarkers[to]; row = oldRow[to]; successorRow = oldSuccessorRow[to];
            wentBack = true
        }
    :: skip
    fi
}

active proctype application() {
    byte next = 1;
    do
    :: atomic {
            alive && !incident && next < (1 << COMMITS) ->
            commits = commits | next; markers = markers | next; made = made | next; uncounted = uncounted | next;
#ifdef BUG_NEWESTONLY
            uncounted = next;
#endif
#ifdef BUG_REMOVESEARLY
            removable = removable | next;
#endif
            next = next << 1; log()
        }
    :: atomic { alive && (markers & removable) != 0 -> markers = markers & ~removable; log() }
    :: alive = false; break
    :: break
    od
}

active proctype counter() {
    byte keys, value;
end:
    do
    :: atomic { REPEATABLE -> row = stepped; repeated = true }
    :: atomic {
            alive && !incident && !REPEATABLE && uncounted != 0 && attempts < COMMITS + 1 ->
            keys = uncounted; attempts++; value = attempts;
            if
#ifndef BUG_NOMARKERS
            :: (markers & keys) != keys -> notice(); value = 0
#endif
#ifndef BUG_NOGUARD
            :: row < stepped -> notice(); value = 0
#endif
            :: else -> row = value; log()
            fi
        };
        if
        :: value == 0 /* refused */
        :: value != 0 && attempts == 1 /* its answer was lost, so the commits stay uncounted */
        :: atomic { value != 0 ->
                previous = stepped; lastKeys = keys;
                stepped = value; uncounted = uncounted & ~keys; removable = removable | keys; covered = covered | keys
            };
            atomic {
                if
                :: alive && !incident -> known = value; reported = covered
                :: else
                fi
            }
        fi
    od
}

active proctype successor() {
    byte seen, found;
end:
    atomic { !alive && known != 0 -> seen = known };
    atomic {
        if
#ifndef BUG_FORGETSUNVERIFIED
        :: row < seen -> notice(); goto done
#endif
        :: else -> successorRow = 1; found = commits; log()
        fi
    };
    atomic { knownOfSuccessor = 1; known = 0; reported = reported | found };
    atomic { row = 0; log() };
done:
    skip
}

active proctype agent() {
    byte seen, found;
#ifdef BUG_ROWSFIRST
    found = row;
    seen = known;
#else
    seen = known;
    found = row;
#endif
    if
#ifdef BUG_NOSECONDQUERY
    :: found < seen -> notice()
#else
    :: atomic { found < seen && known != 0 ->
            !REPEATABLE;
            if
            :: repeated && row >= seen
            :: else -> notice()
            fi
        }
#endif
    :: else
    fi
}

/* When nothing else can happen, one more admission runs. */
active proctype admission() {
    bool noticed;
    atomic {
        timeout ->
        noticed = incident || row < known || successorRow < knownOfSuccessor ||
            alive && (row < stepped || (markers & uncounted) != uncounted);
        assert(!noticed || wentBack);
#ifdef COVER2
        assert(noticed || !repeated); /* work goes on after the loss of a step */
#endif
        assert(noticed || (commits & reported) == reported);
        assert(noticed || !alive || (commits & made) == made)
    }
}

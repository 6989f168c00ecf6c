/* marker.pml: the delivery of an outbox to Kafka without duplicates.
 *
 * Transactions commit rows in any order of their numbers. A delivery opens a session, which fences all earlier ones and ends their
 * transaction. It reads the marker, deletes the rows that the marker names, reads a batch, sends it together with a new marker in one
 * Kafka transaction, and deletes the batch's rows. Two deliveries may both believe that they are elected. After any step a delivery may
 * die or get an error, and then begins again; its last commit may still be on its way. With RESTORE the table is restored once, while it
 * is empty, and gives the first number to another message.
 *
 * ASSERTED: no message is committed in Kafka twice, and no row is deleted before its message is committed there.
 *
 * PLANTED    see the table in README.md.
 * COVERn     asserts that something interesting never happens, and must fail too.
 */

#define ROWS     2
#define SESSIONS 3
#define NONE     0

byte row[ROWS];     /* the id of the message that has this number */
byte written;       /* the set of the numbers that were used */
bool arrived[ROWS + 2];

byte epoch;         /* of the only session that Kafka still listens to */
byte marker[ROWS];  /* the ids of the last committed batch, by their numbers */
byte open[ROWS];    /* the batch of the open Kafka transaction */
bool commitSent;

#define copy(to, from) to[0] = from[0]; to[1] = from[1]
#define clear(rows) rows[0] = NONE; rows[1] = NONE

inline arrive(n) {
    if
    :: open[n] != NONE -> assert(!arrived[open[n]]); arrived[open[n]] = true
    :: else
    fi
}

inline commit() {
    arrive(0); arrive(1);
#ifndef BUG_MARKERAFTER
    copy(marker, open);
#endif
    clear(open); commitSent = false
}

inline deleteIf(named, n) {
    skip; /* else the choice around the call would count for the else */
    if
    :: row[n] != NONE && (named) -> assert(arrived[row[n]]); row[n] = NONE
    :: else
    fi
}

active proctype application() {
    do
    :: atomic { !(written & 1) -> written = written | 1; row[0] = 1 }
    :: atomic { !(written & 2) -> written = written | 2; row[1] = 2 }
#ifdef RESTORE
    :: atomic { written == 3 && row[0] == NONE && row[1] == NONE -> written = 7; row[0] = 3 }
#endif
    od
}

active proctype broker() {
    do
    :: atomic { commitSent -> commit() }
    od
}

active [2] proctype delivery() {
    byte mine, seen[ROWS], batch[ROWS];
again:
    atomic { mine = 0; clear(seen); clear(batch) }
#ifdef BUG_MARKERFIRST
    atomic { copy(seen, marker) }
#endif
#ifdef BUG_ROWSFIRST
    atomic { copy(batch, row) }
#endif
    atomic {
        epoch < SESSIONS -> epoch++; mine = epoch;
#ifndef BUG_NOWAIT
        if
        :: commitSent -> commit()
        :: clear(open); commitSent = false
        fi
#endif
    }
#ifndef BUG_MARKERFIRST
    atomic { copy(seen, marker) }
#endif
    if
    :: goto again
    :: atomic {
#ifdef COVER1
        assert(row[0] == NONE || row[0] != seen[0]);
#endif
#if defined(BUG_HIGHEST)
        deleteIf(seen[0] != NONE || seen[1] != NONE, 0); deleteIf(seen[1] != NONE, 1)
#elif defined(BUG_NUMBERS)
        deleteIf(seen[0] != NONE, 0); deleteIf(seen[1] != NONE, 1)
#else
        deleteIf(seen[0] == row[0], 0); deleteIf(seen[1] == row[1], 1)
#endif
    }
    fi;
#ifdef BUG_ROWSFIRST
    if
    :: batch[0] != NONE || batch[1] != NONE -> goto send
    :: else
    fi;
#endif
next:
    atomic { row[0] != NONE || row[1] != NONE -> copy(batch, row) }
send:
    if
    :: goto again
#ifdef BUG_NOFENCE
    :: atomic { !commitSent -> copy(open, batch); commitSent = true }
#else
    :: atomic { mine == epoch && !commitSent -> copy(open, batch); commitSent = true }
#endif
    fi;
    if
    :: goto again
#ifdef BUG_BELIEVESERROR
    :: goto next
#endif
    :: mine == epoch && !commitSent /* the commit is acknowledged */
    fi;
#ifdef BUG_MARKERAFTER
    if
    :: goto again
    :: atomic { copy(marker, batch) }
    fi;
#endif
    if
    :: goto again
#ifdef BUG_NOTDELETED
    :: atomic { batch[1] == NONE && row[1] != NONE -> batch[0] = NONE; batch[1] = row[1] }; goto send
#endif
    :: atomic { deleteIf(batch[0] == row[0], 0); deleteIf(batch[1] == row[1], 1) }; goto next
    fi
}

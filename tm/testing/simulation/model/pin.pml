/* pin.pml: a ZooKeeper lock that guards a commit.
 *
 * The holder owns the lock's ephemeral node. Its transaction takes a lock of the ledger that pins the node, calls sync, checks at its own
 * replica that it still owns the node and that the node is pinned, and commits in two databases. At any moment its ZooKeeper session may
 * end, it may delete the node, and its session with the ledger may end. The ledger keeps the pin of a decided transaction until both
 * databases have committed, which locks.pml and guarded.pml show. The next holder is an ordinary client: it reads both databases as soon
 * as the node is gone.
 *
 * ASSERTED: the next holder has read what is there for good, and in the end the node is gone.
 *
 * PLANTED    see the table in README.md.
 * COVERn     asserts that something interesting never happens, and must fail too.
 */

/* the node */
#define OWNED    0
#define RELEASED 1
#define GONE     2

/* the transaction */
#define OPEN      0
#define COMMITTED 1
#define ABORTED   2

byte node = OWNED;
bool pinned;
byte outcome = OPEN;
bool written[2];
bool read[2];

/* what the holder's replica has applied */
byte seenNode = OWNED;
bool seenPinned;

inline unpin() {
    pinned = false;
    if
    :: node == RELEASED -> node = GONE
    :: else
    fi
}

inline abort() {
    if
    :: outcome == OPEN -> outcome = ABORTED; unpin()
    :: else
    fi
}

/* The replica applies the log at any time. */
active proctype replica() {
    do
    :: atomic { seenNode != node || seenPinned != pinned -> seenNode = node; seenPinned = pinned }
    od
}

/* The ZooKeeper session ends, or the holder deletes its node. */
active proctype nodeEnds() {
    atomic {
#ifdef BUG_EXPIRYIGNORESPIN
        node = GONE
#else
        node = (pinned -> RELEASED : GONE)
#endif
    }
}

/* The holder's session with the ledger ends, or its transaction times out. */
active proctype transactionIsAborted() {
    atomic { abort() }
}

active proctype holder() {
    bool owns;
#ifdef BUG_CHECKFIRST
    owns = node == OWNED;
#endif
    atomic { pinned = outcome == OPEN }
#if defined(BUG_CHECKFIRST)
    skip;
#elif defined(BUG_NOSYNC)
    owns = seenNode == OWNED;
#else
    atomic { seenNode = node; seenPinned = pinned } /* sync */
    atomic { owns = seenNode == OWNED && seenPinned }
#endif
    atomic {
        if
        :: owns && outcome == OPEN ->
            outcome = COMMITTED;
#ifdef BUG_UNPINATDECISION
            unpin()
#endif
        :: else -> abort()
        fi
    }
    if
    :: outcome == COMMITTED ->
        written[0] = true;
#ifdef COVER1
        assert(node != RELEASED);
#endif
        written[1] = true;
        atomic { unpin() }
    :: else
    fi
}

active proctype next() {
    node == GONE;
    read[0] = written[0];
    read[1] = written[1]
}

active proctype judge() {
    timeout ->
    assert(node == GONE);
    assert(read[0] == written[0] && read[1] == written[1]);
#ifdef COVER2
    assert(!read[0])
#endif
}

package io.nemcon.simulation.exhaustive;

import io.nemcon.core.protocol.Command;
import io.nemcon.core.protocol.SessionCommand;
import java.util.ArrayList;
import java.util.List;

/**
 * All requests that the client has ever sent, as a set. Nothing is removed, since the network may lose, delay, repeat
 * and reorder requests without limit. Contains the inquiries of agents, too. Not thread-safe.
 */
final class Requests {

    private final Ledgers ledgers;
    private final Numbered<SessionCommand> bodies = new Numbered<>();
    private final List<int[]> entries = new ArrayList<>();

    /** Sets by number: a bit for each body, and two high ones for inquiries. */
    private final List<Long> sets = new ArrayList<>();

    private final LongMap numbers = new LongMap();

    Requests(Ledgers ledgers) {
        this.ledgers = ledgers;
        number(0);
    }

    private int number(long set) {
        long known = numbers.get(set);
        if (known != LongMap.NONE) {
            return (int) known;
        }
        if (sets.size() >= 1 << State.REQUESTS_BITS) {
            throw new IllegalStateException("more than 2^" + State.REQUESTS_BITS + " sets of requests");
        }
        numbers.put(set, sets.size());
        sets.add(set);
        return sets.size() - 1;
    }

    private static long inquiry(int transaction) {
        return 1L << Long.SIZE - 2 - transaction;
    }

    int withInquiry(int set, int transaction) {
        return number(sets.get(set) | inquiry(transaction));
    }

    boolean hasInquiry(int set, int transaction) {
        return (sets.get(set) & inquiry(transaction)) != 0;
    }

    /** Returns the number of a body, which is always the same. */
    int body(SessionCommand body) {
        int number = bodies.of(body);
        if (number >= Long.SIZE - 1 - Cast.TRANSACTIONS) {
            throw new IllegalStateException("more requests than bits: " + body);
        }
        while (entries.size() <= number) {
            SessionCommand one = bodies.get(entries.size());
            entries.add(new int[] {entry(one, 1), entry(one, 2)});
        }
        return number;
    }

    SessionCommand body(int body) {
        return bodies.get(body);
    }

    private int entry(SessionCommand body, long term) {
        Command command = Ledgers.of(Cast.CLIENT, body);
        return ledgers.number(new Ledgers.LogEntry(List.of(command), term));
    }

    int with(int set, int body) {
        return number(sets.get(set) | 1L << body);
    }

    /** Returns the bodies in a set, as bits. */
    long bodiesOf(int set) {
        return sets.get(set) & ~inquiry(0) & ~inquiry(1);
    }

    /** Returns the number of the log entry that has only this body. */
    int entry(int body, int term) {
        return entries.get(body)[term - 1];
    }
}

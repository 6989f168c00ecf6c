package io.nemcon.torture.beside;

import java.util.List;
import java.util.Locale;

/** Process that is killed in a cell. */
enum BesideRole {
    /** The application whose transaction sends a message. */
    SENDER(Seat.APP, Seat.APP),
    /** The application whose transaction receives a message. */
    CONSUMER(Seat.APP, Seat.APP),
    /** The message broker, while the sender stands still. */
    BROKER(Seat.APP, Seat.OTHER),
    /** The application that delivers the outbox. */
    DELIVERER(Seat.ANY_APP, Seat.ANY_APP),
    /** The receiver of an outbox's messages. */
    RECEIVER(Seat.OTHER, Seat.OTHER),
    /** The application with a vendor's {@code XADataSource}. */
    APP(Seat.APP, Seat.APP),
    /** That vendor's database server, while the application stands still. */
    DATABASE(Seat.APP, Seat.OTHER),
    /** The service that has begun the transaction. */
    CALLER(Seat.APP, Seat.APP),
    /** The service that was called, and has joined. */
    CALLED(Seat.MATE, Seat.MATE);

    /** Place of a process in the {@link BesideWorld}. */
    enum Seat {
        APP,
        MATE,
        /** The app or its mate: whichever passes the point first. */
        ANY_APP,
        /** The process beside the databases. */
        OTHER
    }

    private final Seat passing;
    private final Seat killed;

    BesideRole(Seat passing, Seat killed) {
        this.passing = passing;
        this.killed = killed;
    }

    /** Returns those who can be killed at the steps of a transaction. */
    static List<BesideRole> ofTransactions(Beside beside) {
        return switch (beside) {
            case messages -> List.of(SENDER, CONSUMER, BROKER);
            case outbox -> List.of(SENDER);
            case xa -> List.of(APP, DATABASE);
            case services -> List.of(CALLER, CALLED);
        };
    }

    /** Returns who passes the point, and stands still there. */
    Seat passing() {
        return passing;
    }

    Seat killed() {
        return killed;
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package io.nemcon.torture.beside;

import java.util.List;
import java.util.Locale;

/** The role of the process that a test case kills. */
enum KilledRole {
    /** The application whose transaction sends a message. */
    SENDER(ProcessSlot.APP, ProcessSlot.APP),
    /** The application whose transaction receives a message. */
    CONSUMER(ProcessSlot.APP, ProcessSlot.APP),
    /** The message broker, which is killed while the sender is blocked at the crash point. */
    BROKER(ProcessSlot.APP, ProcessSlot.EXTRA_PARTICIPANT),
    /** The application that delivers the outbox's messages. */
    DELIVERER(ProcessSlot.ANY_APP, ProcessSlot.ANY_APP),
    /** The receiver of an outbox's messages. */
    RECEIVER(ProcessSlot.EXTRA_PARTICIPANT, ProcessSlot.EXTRA_PARTICIPANT),
    /** The application that uses a vendor's {@code XADataSource}. */
    APP(ProcessSlot.APP, ProcessSlot.APP),
    /**
     * The server behind the {@code XADataSource}, which is killed while the application is blocked at the crash point.
     */
    DATABASE(ProcessSlot.APP, ProcessSlot.EXTRA_PARTICIPANT),
    /** The service that has begun the transaction. */
    CALLER(ProcessSlot.APP, ProcessSlot.APP),
    /** The called service, which has joined the transaction. */
    CALLED(ProcessSlot.PEER_APP, ProcessSlot.PEER_APP);

    /** Identifies one of the processes of a {@link ParticipantWorld}. */
    enum ProcessSlot {
        APP,
        PEER_APP,
        /** Whichever of the two applications reaches the crash point first. */
        ANY_APP,
        /** The message broker, the outbox receiver or the Derby server. */
        EXTRA_PARTICIPANT
    }

    private final ProcessSlot armedProcess;
    private final ProcessSlot killedProcess;

    KilledRole(ProcessSlot armedProcess, ProcessSlot killedProcess) {
        this.armedProcess = armedProcess;
        this.killedProcess = killedProcess;
    }

    /** Returns the roles that can be killed during a transaction with this kind of participant. */
    static List<KilledRole> killableDuringTransaction(ParticipantKind participantKind) {
        return switch (participantKind) {
            case messages -> List.of(SENDER, CONSUMER, BROKER);
            case outbox, kafka -> List.of(SENDER);
            case xa -> List.of(APP, DATABASE);
            case services -> List.of(CALLER, CALLED);
        };
    }

    /** Returns the process that reaches the crash point and blocks at it. */
    ProcessSlot armedProcess() {
        return armedProcess;
    }

    ProcessSlot killedProcess() {
        return killedProcess;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package io.nemcon.torture.world;

import io.nemcon.torture.plan.FaultAction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/** Ends or pauses processes, all at once, and brings them back at the end. */
final class SeatBlow {

    /** An action on one process. */
    private interface Act {
        void on(Seat seat) throws IOException;
    }

    /**
     * Limit for the wait until a process is up. It may depend on others that are down; the next fault begins all the
     * same.
     */
    private static final Duration UP_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration LOOK_EVERY = Duration.ofMillis(50);

    private final String victim;
    private final List<Seat> seats;
    private final FaultAction deed;

    private SeatBlow(String victim, List<? extends Seat> seats, FaultAction deed) {
        this.victim = victim;
        this.seats = List.copyOf(seats);
        this.deed = deed;
    }

    /** @param note follows the names, for people */
    static Blow on(List<? extends Seat> seats, FaultAction deed, String note) {
        String victim = seats.stream().map(Seat::incarnation).collect(Collectors.joining("+")) + note;
        SeatBlow blow = new SeatBlow(victim, seats, deed);
        return new Blow(victim, blow::begin, blow::end);
    }

    private void begin() throws IOException {
        switch (deed) {
            case KILL -> together(Seat::kill);
            case PAUSE -> together(Seat::pause);
            case STOP -> together(Seat::stop);
            case ISOLATE, JUMP, WEATHER, TAKE, FILL, FAIL_OVER ->
                throw new IllegalArgumentException(deed + " is nothing that is done to a seat");
        }
    }

    private void end() throws IOException {
        together(seat -> {
            seat.resume();
            seat.startAgain();
            awaitUp(seat);
        });
    }

    /**
     * Waits until the process is up. On a busy machine a start takes long, and another fault before its end would test
     * nothing.
     */
    private static void awaitUp(Seat seat) throws IOException {
        long deadline = System.nanoTime() + UP_TIMEOUT.toNanos();
        try {
            while (!seat.isUp() && System.nanoTime() < deadline) {
                Thread.sleep(LOOK_EVERY.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + seat.name() + " was starting", e);
        }
    }

    /** Uses a thread for each process, so that all are struck at the same time. */
    private void together(Act act) throws IOException {
        List<CompletableFuture<Void>> done = new ArrayList<>();
        for (Seat seat : seats) {
            CompletableFuture<Void> one = new CompletableFuture<>();
            done.add(one);
            Thread thread = new Thread(() -> carryOut(act, seat, one), "strike-" + seat.name());
            thread.setDaemon(true);
            thread.start();
        }
        try {
            CompletableFuture.allOf(done.toArray(CompletableFuture[]::new)).join();
        } catch (CompletionException e) {
            throw new IOException("a strike on " + victim + " failed: " + e.getCause(), e);
        }
    }

    private static void carryOut(Act act, Seat seat, CompletableFuture<Void> done) {
        try {
            act.on(seat);
            done.complete(null);
        } catch (IOException | RuntimeException e) {
            done.completeExceptionally(e);
        }
    }
}
